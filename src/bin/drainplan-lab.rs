//! Answers one request of the lab: `drainplan-lab < request.json`. A browser runs it as WebAssembly.

use std::io::{Read as _, Write as _};
use std::ops::ControlFlow;

fn main() -> std::io::Result<()> {
    let mut request = String::new();
    std::io::stdin().read_to_string(&mut request)?;
    let answer = drainplan_simulate::lab::answer(&request, None, &|| ControlFlow::Continue(()));
    std::io::stdout().write_all(answer.as_bytes())
}
