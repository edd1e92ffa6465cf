//! Serves the built site on 127.0.0.1: `site DIRECTORY PORT`. Unlike `mdbook serve`, it shows exactly the files that a web server would get.

use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Component, Path};
use std::{env, fs, thread};

fn main() -> io::Result<()> {
    match env::args().skip(1).collect::<Vec<_>>().as_slice() {
        [directory, port] => serve(Path::new(directory), port.parse().map_err(io::Error::other)?),
        _ => Err(io::Error::other("usage: site DIRECTORY PORT")),
    }
}

/// Serves a directory until the program is ended. Port 0 is any free one.
fn serve(site: &Path, port: u16) -> io::Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
    println!("http://{}/", listener.local_addr()?);
    for stream in listener.incoming() {
        let (stream, site) = (stream?, site.to_path_buf());
        // A browser that closes a connection early is not an error.
        thread::spawn(move || drop(answer(stream, &site)));
    }
    Ok(())
}

/// Whether a request names this machine, and comes from no page of another site.
fn is_from_the_site(host: &str, origin: Option<&str>) -> bool {
    let name = host.rsplit_once(':').map_or(host, |(name, _port)| name);
    matches!(name, "127.0.0.1" | "localhost" | "[::1]")
        && origin.is_none_or(|origin| origin == format!("http://{host}"))
}

fn answer(mut stream: TcpStream, site: &Path) -> io::Result<()> {
    let mut lines = BufReader::new(stream.try_clone()?).lines();
    let request = lines.next().transpose()?.unwrap_or_default();
    let (mut host, mut origin) = (String::new(), None);
    for line in lines {
        let line = line?.to_ascii_lowercase();
        match line.split_once(':') {
            Some(("host", value)) => value.trim().clone_into(&mut host),
            Some(("origin", value)) => origin = Some(value.trim().to_owned()),
            Some(_) => {}
            None => break,
        }
    }
    let path = request.split(' ').nth(1).unwrap_or_default().split('?').next().unwrap_or_default();
    let mut file = site.join(path.trim_start_matches('/'));
    if path.ends_with('/') {
        file.push("index.html");
    }
    let is_inside = file.components().all(|part| part != Component::ParentDir);
    let (status, content) = match fs::read(&file) {
        _ if !is_from_the_site(&host, origin.as_deref()) => {
            ("403 Forbidden", b"only for this machine".to_vec())
        }
        Ok(content) if is_inside => ("200 OK", content),
        _ => ("404 Not Found", b"not found".to_vec()),
    };
    let kind = match file.extension().and_then(|end| end.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css",
        Some("js") => "text/javascript",
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        _ => "text/plain; charset=utf-8",
    };
    let length = content.len();
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(&content)
}
