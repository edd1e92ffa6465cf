//! The two tiers of the tests that are not slow. `e2e/first-tier.yaml` lists the first one.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, bail};

use super::test::Test;

/// The name that selects the tests of `make test`.
pub const FIRST: &str = "first-tier";
/// The name that selects the tests of `make test-extended`.
pub const SECOND: &str = "second-tier";

/// Marks the tests of the first tier. Fails for a line that names no test, so that none is dropped unnoticed.
pub fn mark(tests: &mut [Test]) -> Result<()> {
    let listed: BTreeMap<String, String> =
        serde_saphyr::from_str(include_str!("../first-tier.yaml")).context("e2e/first-tier.yaml")?;
    for (capability, name) in listed {
        let Some(test) = tests.iter_mut().find(|test| !test.slow && test.name == name) else {
            bail!("e2e/first-tier.yaml: \"{capability}: {name}\" must name a test that is not slow");
        };
        test.is_first_tier = true;
    }
    Ok(())
}
