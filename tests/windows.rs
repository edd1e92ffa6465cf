//! docs/reference/drainplan.md#maintenance-windows shows the real output of `kubectl drainplan windows`.

use std::error::Error;
use std::fmt::Write as _;
use std::process::Command;

const PAGE: &str = include_str!("../docs/reference/drainplan.md");

#[test]
fn the_page_shows_the_output_of_the_program() -> Result<(), Box<dyn Error>> {
    let directory = std::env::temp_dir().join(format!("drainplan-windows-{}", std::process::id()));
    std::fs::create_dir_all(&directory)?;
    let mut shown = 0;
    // The other chapters show commands that need a cluster.
    let chapter =
        PAGE.split("\n## ").find(|text| text.starts_with("Maintenance windows\n")).ok_or("no chapter")?;
    // Every other part is inside a code block.
    for block in chapter.split("```").skip(1).step_by(2) {
        let (language, text) = block.split_once('\n').ok_or("a block has a first line")?;
        if language == "yaml" {
            let name =
                text.split("name: ").nth(1).and_then(|rest| rest.split('}').next()).ok_or("no name")?;
            std::fs::write(directory.join(format!("{name}.yaml")), text)?;
            continue;
        }
        let mut said = String::new();
        for command in text.lines().filter_map(|line| line.strip_prefix("$ ")) {
            let output = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"))
                .args(command.split(' ').skip(2))
                .current_dir(&directory)
                .env("TZ", "UTC")
                .env_remove("COLUMNS")
                .output()?;
            assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
            write!(said, "$ {command}\n{}", String::from_utf8_lossy(&output.stdout))?;
            shown += 1;
        }
        assert_eq!(
            text, said,
            "docs/reference/drainplan.md#maintenance-windows says\n{text}\nand the program\n{said}"
        );
    }
    std::fs::remove_dir_all(directory)?;
    assert_eq!(shown, 1);
    assert_eq!(shown, PAGE.matches("$ kubectl drainplan windows").count());
    Ok(())
}
