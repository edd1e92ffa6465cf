//! The tests that need no cluster: of the programs, the documents and the manifests. They are one program, because each program
//! costs a link of the whole library.

mod answers;
mod chart;
mod defaults;
mod doctor;
mod effort;
mod limits;
mod losses;
mod manifests;
mod modules;
mod programs;
mod readme;
mod release;
mod released;
mod shutdown;
mod teams;
mod unblock;
mod upgrades;
mod verdicts;
mod windows;

/// Cargo does not look for tests by itself here, so a file that is missing above would never run.
#[test]
fn each_file_of_this_folder_runs() -> std::io::Result<()> {
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests"))? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        let Some(module) = name.strip_suffix(".rs") else { continue };
        let is_module = concat!(include_str!("main.rs"), include_str!("machine.rs"))
            .contains(&format!("\nmod {module};\n"));
        let is_program = include_str!("../Cargo.toml").contains(&format!("path = \"tests/{name}\""));
        assert!(is_module || is_program, "add `mod {module};` to tests/main.rs");
    }
    Ok(())
}
