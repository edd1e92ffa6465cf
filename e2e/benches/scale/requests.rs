//! What the controller's metrics and the server's audit log say about a drain.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use harness::{Audit, Controller, Request};
use jiff::Timestamp;

/// How many decisions took at most so many seconds.
type Buckets = Vec<(f64, f64)>;

/// Reads the durations of all decisions so far.
pub async fn decisions(controller: &Controller) -> Result<Buckets> {
    let page = controller.get("/metrics").await?;
    let lines =
        page.lines().filter_map(|line| line.strip_prefix("drainplan_decide_duration_seconds_bucket{le=\""));
    let buckets = lines.filter_map(|line| {
        let (most, count) = line.split_once("\"} ")?;
        Some((most.parse().unwrap_or(f64::INFINITY), count.parse().ok()?))
    });
    Ok(buckets.collect())
}

/// Describes the decisions between two readings.
pub fn describe(before: &Buckets, after: &Buckets) -> String {
    let new: Buckets =
        after.iter().zip(before).map(|(after, before)| (after.0, after.1 - before.1)).collect();
    let all = new.last().map_or(0.0, |(_, count)| *count);
    let most = |part: f64| {
        let bucket = new.iter().find(|(_, count)| *count >= part * all);
        bucket.map_or(f64::NAN, |(most, _)| most * 1000.0)
    };
    let quick = new.iter().rfind(|(most, _)| *most <= 0.005).map_or(0.0, |(_, count)| 100.0 * count / all);
    format!("at most {} ms (p50), {} ms (p99); {quick:.1} % of {all} within 5 ms", most(0.5), most(0.99))
}

/// Describes the evictions since a time: their rate, their responses, and how soon they follow when a budget has room again.
pub fn evictions(audit: &Audit, since: Timestamp) -> Result<String> {
    let of_interest = |request: &Request| {
        request.received >= since
            && (request.room_written().is_some() || request.is_eviction() || is_probe(request))
    };
    let all = audit.requests(of_interest)?;
    let (mut evictions, others): (Vec<&Request>, Vec<&Request>) =
        all.iter().partition(|request| request.is_eviction());
    let (mut probes, mut writes): (Vec<&Request>, Vec<&Request>) =
        others.into_iter().partition(|request| is_probe(request));
    probes.sort_by_key(|probe| probe.received);
    evictions.sort_by_key(|eviction| eviction.received);
    writes.sort_by_key(|write| write.received);
    let (first, last) = (evictions.first().context("no eviction")?, evictions.last().context("no eviction")?);
    let seconds = last.answered.duration_since(first.received).as_secs_f64();
    // `--kube-api-qps` limits these, and its wait would look like a slow reaction.
    let limited = audit.requests(|request| {
        request.is_from_controller()
            && (first.received..=last.answered).contains(&request.received)
            && request.verb != "watch"
            && request.resource != "leases"
    })?;
    let mut codes: BTreeMap<u16, Vec<f64>> = BTreeMap::new();
    for eviction in &evictions {
        let took = eviction.answered.duration_since(eviction.received).as_secs_f64();
        codes.entry(eviction.code).or_default().push(took * 1000.0);
    }
    let (mut reactions, mut probed) = (Vec::new(), Vec::new());
    let mut room: BTreeMap<(&str, &str), i32> = BTreeMap::new();
    for write in writes {
        let now = write.room_written().unwrap_or_default();
        let before = room.insert((&write.namespace, &write.name), now);
        if before != Some(0) || now == 0 {
            continue;
        }
        let is_next = |request: &&&Request| {
            request.received > write.received
                && request.namespace == write.namespace
                && request.name.starts_with(&write.name)
        };
        for (requests, reactions) in [(&evictions, &mut reactions), (&probes, &mut probed)] {
            let next = requests.iter().find(is_next);
            let took = next.map(|next| next.received.duration_since(write.answered).as_secs_f64().max(0.0));
            reactions.extend(took.map(|seconds| seconds * 1000.0));
        }
    }
    let codes = codes.iter_mut().map(|(code, took)| {
        let (count, half) = (took.len(), median(took));
        format!("{count} × {code} after {half:.0} ms (p50), {:.0} ms at most", took.last().unwrap_or(&0.0))
    });
    Ok(format!(
        "{:.1} evictions and {:.1} requests in all a second, answered {}; reaction to a budget that has room again: {:.1} ms (p50 of {}); a program that does nothing else needs {:.1} ms",
        f64::from(u32::try_from(evictions.len())?) / seconds,
        f64::from(u32::try_from(limited.len())?) / seconds,
        codes.collect::<Vec<_>>().join(", "),
        median(&mut reactions),
        reactions.len(),
        median(&mut probed),
    ))
}

/// Whether `probe.rs` sent the request.
fn is_probe(request: &Request) -> bool {
    request.resource == "poddisruptionbudgets" && request.verb == "get"
}

/// Sorts the values and returns the middle one.
fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}
