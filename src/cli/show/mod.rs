//! How the results look that several commands show: plans, drains, and waiting pods. Nothing here sends a request.

pub mod explain_causes;
pub mod explain_report;
pub mod explain_table;
pub mod frame;
pub mod headline;
pub mod impact;
pub mod node_rows;
pub mod plan_problems;
pub mod plan_status;
pub mod plan_summary;
pub mod problem_lines;
pub mod problems;
