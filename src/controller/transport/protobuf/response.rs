//! Reads pods from a response while it arrives.

use std::io::{Error, ErrorKind, Result};
use std::pin::Pin;

use drainplan_model::cluster::WireObject;
use futures::io::{AsyncBufRead, AsyncRead, AsyncReadExt as _, Take};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ListMeta;
use kube::core::Status;
use serde::Deserialize;

use super::fields;
use super::message::{Type, Typed, damaged, part};

/// What each object begins with.
const MAGIC: &[u8] = b"k8s\0";
/// No object is this large. A greater length is damaged.
const MAX_OBJECT: u64 = 16 << 20;
/// The tags of the fields of a list.
const METADATA: u64 = 1 << 3 | 2;
const ITEM: u64 = 2 << 3 | 2;

/// The body of a response.
pub type Body = Pin<Box<dyn AsyncBufRead + Send>>;

/// A list of pods.
pub struct List {
    /// The part that has not been read.
    rest: Take<Body>,
    buffer: Vec<u8>,
    /// Complete when all pods have been read.
    pub metadata: ListMeta,
}

impl List {
    /// Reads the beginning of a list.
    pub async fn new(mut body: Body) -> Result<Self> {
        let mut buffer = Vec::new();
        read(&mut body, MAGIC.len() as u64, &mut buffer).await?;
        if buffer != MAGIC {
            return Err(Error::other(damaged()));
        }
        // The type of the list.
        let _ = number(&mut body).await?;
        let length = number(&mut body).await?;
        read(&mut body, length, &mut buffer).await?;
        let _ = number(&mut body).await?;
        let length = number(&mut body).await?;
        Ok(Self { rest: body.take(length), buffer, metadata: ListMeta::default() })
    }

    /// Returns the next pod, or `None` at the end of the list.
    pub async fn next(&mut self) -> Result<Option<WireObject>> {
        while self.rest.limit() > 0 {
            let tag = number(&mut self.rest).await?;
            let length = number(&mut self.rest).await?;
            read(&mut self.rest, length, &mut self.buffer).await?;
            match tag {
                METADATA => self.metadata = decode(fields::LIST_METADATA, &self.buffer)?,
                ITEM => return Ok(Some(pod(&self.buffer))),
                _ => {}
            }
        }
        Ok(None)
    }
}

/// What happened to a pod.
pub enum Change {
    Applied(WireObject),
    Deleted(WireObject),
    /// Nothing has happened until this version.
    Bookmark(WireObject),
    /// The watch cannot continue.
    Failed(Status),
}

/// Reads the next event of a watch. Returns `None` at its end.
pub async fn next_change(body: &mut Body, buffer: &mut Vec<u8>) -> Result<Option<Change>> {
    let mut length = [0; 4];
    match body.read_exact(&mut length).await {
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Ok(None),
        read => read?,
    }
    read(body, u32::from_be_bytes(length).into(), buffer).await?;
    let event = || {
        let object = part(1, part(2, buffer)?)?;
        Ok::<_, serde::de::value::Error>((part(1, buffer)?, contents(object)?))
    };
    let (kind, object) = event().map_err(Error::other)?;
    Ok(Some(match kind {
        b"ADDED" | b"MODIFIED" => Change::Applied(pod(object)),
        b"DELETED" => Change::Deleted(pod(object)),
        b"BOOKMARK" => Change::Bookmark(pod(object)),
        _ => Change::Failed(decode(fields::FAILURE, object)?),
    }))
}

/// Reads why the API server has refused a request. Some answers are not protobuf.
pub fn refusal(code: u16, body: &[u8]) -> Status {
    let status =
        contents(body).map_err(Error::other).and_then(|fields| decode::<Status>(fields::FAILURE, fields));
    let status = status.or_else(|_| serde_json::from_slice(body));
    status.ok().filter(|status| status.code != 0).unwrap_or_else(|| {
        let text = String::from_utf8_lossy(body);
        Status::failure(text.trim(), "").with_code(code)
    })
}

fn pod(fields: &[u8]) -> WireObject {
    WireObject::read_pod(Typed::message(fields::POD, fields))
}

fn decode<'m, T: Deserialize<'m>>(kind: &'static Type, fields: &'m [u8]) -> Result<T> {
    T::deserialize(Typed::message(kind, fields)).map_err(Error::other)
}

/// Returns the fields of an object without what is around them.
fn contents(object: &[u8]) -> std::result::Result<&[u8], serde::de::value::Error> {
    part(2, object.strip_prefix(MAGIC).unwrap_or_default())
}

/// Reads a number with seven bits in each byte, the lowest first.
async fn number(body: &mut (impl AsyncRead + Unpin)) -> Result<u64> {
    let mut number = 0;
    for shift in (0..64).step_by(7) {
        let mut byte = [0];
        body.read_exact(&mut byte).await?;
        number |= u64::from(byte[0] & 0x7f) << shift;
        if byte[0] & 0x80 == 0 {
            return Ok(number);
        }
    }
    Err(ErrorKind::InvalidData.into())
}

/// Reads so many bytes in place of those in the buffer.
async fn read(body: &mut (impl AsyncRead + Unpin), length: u64, buffer: &mut Vec<u8>) -> Result<()> {
    if length > MAX_OBJECT {
        return Err(ErrorKind::InvalidData.into());
    }
    buffer.resize(usize::try_from(length).unwrap_or_default(), 0);
    body.read_exact(buffer).await
}

#[cfg(test)]
pub mod tests {
    use drainplan_model::cluster::ObjectKind;
    use futures::{TryStreamExt as _, stream};

    use super::*;

    /// Encodes a field with a text or a message.
    pub fn field(number: u8, contents: &[u8]) -> Vec<u8> {
        [&[number << 3 | 2, u8::try_from(contents.len()).unwrap()], contents].concat()
    }

    pub fn object(kind: &str, contents: &[u8]) -> Vec<u8> {
        let types = [field(1, b"v1"), field(2, kind.as_bytes())].concat();
        [MAGIC, &field(1, &types), &field(2, contents)].concat()
    }

    pub fn event(kind: &str, object: &[u8]) -> Vec<u8> {
        let event = [field(1, kind.as_bytes()), field(2, &field(1, object))].concat();
        [&u32::try_from(event.len()).unwrap().to_be_bytes(), event.as_slice()].concat()
    }

    /// The body of a response that arrives in pieces of this size.
    fn body(sent: &[u8], size: usize) -> Body {
        let pieces: Vec<_> = sent.chunks(size).map(|piece| Ok(piece.to_vec())).collect();
        Box::pin(stream::iter(pieces).into_async_read())
    }

    fn from_json(json: &str) -> String {
        format!("{:?}", WireObject::decode(ObjectKind::Pod, json))
    }

    #[tokio::test]
    async fn reads_changes_that_arrive_in_parts() {
        // Its labels are a map, and its finalizers a list. Nobody reads field 4.
        let labels =
            ["a", "b"].map(|key| field(11, &[field(1, key.as_bytes()), field(2, b"\"")].concat())).concat();
        let metadata = [field(1, b"web"), field(4, b"/x"), labels, field(14, b"f"), field(14, b"g")].concat();
        // A claim is in an inline message, after the name of its volume.
        let claim = field(2, &field(10, &field(1, b"data")));
        let volumes = [field(1, &[field(1, b"v"), claim].concat()), field(10, b"node")].concat();
        let pod = [field(1, &metadata), field(2, &volumes)].concat();
        let gone = object("Status", &[field(3, b"too old"), vec![6 << 3, 0x9a, 0x03]].concat());
        let sent = [event("ADDED", &object("Pod", &pod)), event("ERROR", &gone)].concat();
        let expected = from_json(
            r#"{"metadata": {"name": "web", "labels": {"a": "\"", "b": "\""}, "finalizers": ["f", "g"]},
                "spec": {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}], "nodeName": "node"}}"#,
        );
        for size in 1..=sent.len() {
            let mut body = body(&sent, size);
            let mut buffer = Vec::new();
            let change = next_change(&mut body, &mut buffer).await.unwrap();
            let Some(Change::Applied(pod)) = change else { panic!("not applied") };
            assert_eq!(format!("{pod:?}"), expected, "{size} bytes at once");
            let change = next_change(&mut body, &mut buffer).await.unwrap();
            let Some(Change::Failed(status)) = change else { panic!("not failed") };
            assert_eq!((status.code, &*status.message), (410, "too old"));
            assert!(next_change(&mut body, &mut buffer).await.unwrap().is_none());
        }
    }

    /// Kubernetes accepts times that are too late for this program. Only their pod becomes unreadable.
    #[test]
    fn an_impossible_time_does_not_damage_the_message() {
        let created = field(8, &[1 << 3, 0xff, 0xff, 0xff, 0xff, 0xff, 0x7f]);
        let pod = pod(&field(1, &[field(1, b"web"), created].concat()));
        assert_eq!((pod.name(), pod.decode_error().is_some()), ("web", true));
    }

    #[tokio::test]
    async fn reads_a_list_that_arrives_in_parts() {
        let pods = ["a", "b"].map(|name| field(2, &field(1, &field(1, name.as_bytes())))).concat();
        let metadata = field(1, &[field(2, b"7"), field(3, b"next")].concat());
        // More fields follow the list.
        let sent = [object("PodList", &[metadata, pods].concat()), field(4, b"application/json")].concat();
        for size in 1..=sent.len() {
            let mut list = List::new(body(&sent, size)).await.unwrap();
            for name in ["a", "b"] {
                let pod = list.next().await.unwrap().unwrap();
                let expected = from_json(&format!(r#"{{"metadata": {{"name": "{name}"}}}}"#));
                assert_eq!(format!("{pod:?}"), expected, "{size} bytes at once");
            }
            assert!(list.next().await.unwrap().is_none());
            assert_eq!(list.metadata.resource_version.as_deref(), Some("7"));
            assert_eq!(list.metadata.continue_.as_deref(), Some("next"));
        }
    }

    /// The connection may break anywhere.
    #[tokio::test]
    async fn a_list_is_not_complete_before_its_last_byte() {
        let list = object("PodList", &[field(1, &field(2, b"7")), field(2, &field(1, b""))].concat());
        for end in 1..list.len() {
            let pods = async {
                let mut list = List::new(body(&list[..end], 100)).await?;
                while list.next().await?.is_some() {}
                Result::Ok(())
            };
            assert!(pods.await.is_err(), "complete after {end} bytes");
        }
    }

    #[tokio::test]
    async fn survives_damaged_messages() {
        let whole = event("ADDED", &object("Pod", &field(1, &field(1, b"web"))));
        let mut refused = 0;
        for place in 0..whole.len() {
            let mut damaged = whole.clone();
            damaged[place] ^= 0xff;
            refused += usize::from(next_change(&mut body(&damaged, 100), &mut Vec::new()).await.is_err());
        }
        // Some changes are only in a text.
        assert!(refused > 10, "{refused}");
    }

    #[test]
    fn reads_refusals_of_all_formats() {
        let refused = object("Status", &[field(3, b"no"), vec![6 << 3, 0x93, 0x03]].concat());
        for body in [refused.as_slice(), br#"{"kind": "Status", "message": "no", "code": 403}"#, b"no\n"] {
            let status = refusal(403, body);
            assert_eq!((status.code, &*status.message), (403, "no"));
        }
        let of_a_proxy = r#"{"error": "no"}"#;
        let status = refusal(403, of_a_proxy.as_bytes());
        assert_eq!((status.code, &*status.message), (403, of_a_proxy));
    }
}
