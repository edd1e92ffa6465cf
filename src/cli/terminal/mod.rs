//! How text reaches the user: the output and its format, tables, and lines that replace each other.

pub mod layout;
pub mod output;
pub mod screen;
pub mod table;
