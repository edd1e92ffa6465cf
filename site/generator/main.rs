//! Turns README.md and the documents into a site: `site DIRECTORY`, in the root of the repository. `site DIRECTORY PORT`
//! serves the site on 127.0.0.1.
//!
//! The pages need no script, and load nothing from other hosts.

mod serve;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Component, Path, PathBuf};
use std::{env, fs, io};

use pulldown_cmark::{CowStr, Event, Options, Parser, Tag, TagEnd, html};

/// Where the files are that are not part of the site.
const REPOSITORY: &str = "https://github.com/drainplan/drainplan/blob/main";
/// Where `make site-serve` shows the site. The documents link to the lab there, and the site to its own copy.
const SERVED: &str = "http://127.0.0.1:8000/";
/// The menu: headings, and the pages below them.
const MENU: &[(&str, &[(&str, &str)])] = &[
    (
        "Start",
        &[
            ("docs/tutorial.md", "Tutorial"),
            ("docs/install.md", "Install"),
            ("docs/drain.md", "kubectl drainplan drain"),
            ("docs/kured.md", "Coming from kured"),
            ("docs/system-upgrade-controller.md", "Coming from system-upgrade-controller"),
        ],
    ),
    (
        "A drain is stuck",
        &[
            ("docs/drain-stuck.md", "A PDB blocks a drain or upgrade"),
            ("docs/other-drains.md", "Drains of other programs"),
            ("docs/managed-clusters.md", "On EKS, GKE, AKS and Karpenter"),
            ("docs/k9s.md", "In k9s"),
            ("docs/find-blocking-budgets.md", "Find blocking budgets"),
            ("docs/blocked-pods.md", "Blocked pods"),
            ("docs/careful-evictions.md", "Careful evictions"),
            ("docs/pod-gc.md", "Pods stuck in Terminating"),
            ("docs/node-life.md", "The life of a node"),
            ("docs/reasons.md", "All reasons"),
        ],
    ),
    (
        "Plans",
        &[
            ("docs/forecast.md", "Forecast"),
            ("docs/maintenance.md", "Reboot, upgrade, replace"),
            ("docs/unattended.md", "Leave it alone overnight"),
            ("docs/standing-plans.md", "Standing plans"),
            ("docs/neighbours.md", "Beside other plans and people"),
            ("docs/plans.md", "Create, watch and retry a plan"),
            ("docs/notifications.md", "Notifications"),
            ("docs/checks.md", "Checks between nodes"),
            ("docs/jobs.md", "Jobs that do the maintenance"),
            ("docs/fleets.md", "Patch a whole fleet"),
            ("docs/windows.md", "Windows"),
            ("docs/gitops.md", "Plans in git"),
            ("docs/fields.md", "Fields"),
        ],
    ),
    (
        "Run it",
        &[
            ("docs/operations.md", "Operations"),
            ("docs/upgrade.md", "Upgrades"),
            ("SECURITY.md", "Security"),
            ("docs/metrics.md", "Metrics and alerts"),
            ("docs/benchmarks.md", "Benchmarks"),
            ("CHANGELOG.md", "Changes"),
        ],
    ),
    (
        "Build it",
        &[
            ("CONTRIBUTING.md", "Contributing"),
            ("docs/architecture.md", "Architecture"),
            ("docs/testing.md", "Tests"),
        ],
    ),
];

fn main() -> io::Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match arguments.as_slice() {
        [directory] => write(Path::new(directory)),
        [directory, port] => serve::serve(Path::new(directory), port.parse().map_err(io::Error::other)?),
        _ => Err(io::Error::other("usage: site DIRECTORY [PORT]")),
    }
}

fn write(out: &Path) -> io::Result<()> {
    let sources = sources()?;
    let template = fs::read_to_string("site/page.html")?;
    for source in &sources {
        let page = Page::read(source, &sources)?;
        let root = if source.components().count() > 1 { "../" } else { "" };
        let html = template
            .replace("{{root}}", root)
            .replace("{{title}}", &escape(&page.title))
            .replace("{{description}}", &escape(&page.description))
            .replace("{{menu}}", &menu(source, root))
            .replace("{{content}}", &page.content);
        let target = out.join(target(source));
        fs::create_dir_all(target.parent().unwrap_or(out))?;
        fs::write(target, html)?;
    }
    println!("{} pages in {}", sources.len(), out.display());
    Ok(())
}

/// Returns the documents that become pages.
fn sources() -> io::Result<BTreeSet<PathBuf>> {
    let docs =
        fs::read_dir("docs")?.map(|entry| entry.map(|entry| entry.path())).collect::<io::Result<Vec<_>>>()?;
    let docs = docs.into_iter().filter(|path| path.extension().is_some_and(|end| end == "md"));
    let sources: BTreeSet<PathBuf> =
        docs.chain(["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md"].map(PathBuf::from)).collect();
    let missing =
        MENU.iter().flat_map(|(_, pages)| *pages).find(|(page, _)| !sources.contains(Path::new(page)));
    match missing {
        Some((page, _)) => Err(io::Error::other(format!(
            "the menu in site/generator/main.rs has {page}, which does not exist"
        ))),
        None => Ok(sources),
    }
}

/// Returns the path of a page in the site.
fn target(source: &Path) -> PathBuf {
    if source == Path::new("README.md") { PathBuf::from("index.html") } else { source.with_extension("html") }
}

fn menu(present: &Path, root: &str) -> String {
    let mut html = String::new();
    for (heading, pages) in MENU {
        let _ = write!(html, "<h2>{heading}</h2>\n<ul>\n");
        for (page, name) in *pages {
            let here = if present == Path::new(page) { " aria-current=\"page\"" } else { "" };
            let _ = writeln!(
                html,
                "<li><a href=\"{root}{}\"{here}>{name}</a></li>",
                target(Path::new(page)).display()
            );
        }
        html += "</ul>\n";
    }
    html
}

struct Page {
    title: String,
    description: String,
    content: String,
}

impl Page {
    fn read(source: &Path, sources: &BTreeSet<PathBuf>) -> io::Result<Self> {
        let text = fs::read_to_string(source)?;
        let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH;
        let mut events: Vec<Event<'_>> = Parser::new_ext(&text, options).collect();
        // The text of the headings and paragraphs, with the place of their beginning.
        let (mut texts, mut open): (Vec<(usize, String)>, _) = (Vec::new(), None);
        for (place, event) in events.iter_mut().enumerate() {
            match event {
                Event::Start(Tag::Heading { .. } | Tag::Paragraph) => {
                    open = Some(texts.len());
                    texts.push((place, String::new()));
                }
                Event::End(TagEnd::Heading(_) | TagEnd::Paragraph) => open = None,
                Event::Text(part) | Event::Code(part) => {
                    if let Some((_, text)) = open.and_then(|open| texts.get_mut(open)) {
                        text.push_str(part);
                    }
                }
                Event::SoftBreak => {
                    if let Some((_, text)) = open.and_then(|open| texts.get_mut(open)) {
                        text.push(' ');
                    }
                }
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    *dest_url = link(source, dest_url, sources).into();
                }
                _ => {}
            }
        }
        let (mut title, mut description) = (String::new(), String::new());
        for (place, text) in texts {
            match events.get_mut(place) {
                Some(Event::Start(Tag::Heading { id, .. })) => {
                    *id = Some(CowStr::from(anchor(&text)));
                    if title.is_empty() {
                        title = text;
                    }
                }
                _ if description.is_empty() => description = text,
                _ => {}
            }
        }
        let mut content = String::new();
        html::push_html(&mut content, events.into_iter());
        // Wide tables scroll by themselves.
        let content = content
            .replace("<table>", "<div class=\"table\" tabindex=\"0\"><table>")
            .replace("</table>", "</table></div>")
            .replace("<pre>", "<pre tabindex=\"0\">");
        Ok(Self { title, description, content })
    }
}

/// Returns where a link of a document leads in the site. Files that are not part of it are in the repository.
fn link(source: &Path, to: &str, sources: &BTreeSet<PathBuf>) -> String {
    let up = if source.components().count() > 1 { "../" } else { "" };
    if let Some(path) = to.strip_prefix(SERVED) {
        return format!("{up}{path}");
    }
    if to.contains("://") || to.starts_with('#') {
        return to.to_owned();
    }
    let (file, heading) =
        to.split_once('#').map_or((to, String::new()), |(file, heading)| (file, format!("#{heading}")));
    let mut path = source.parent().unwrap_or(Path::new("")).to_path_buf();
    for part in Path::new(file).components() {
        match part {
            Component::ParentDir => drop(path.pop()),
            Component::Normal(name) => path.push(name),
            _ => {}
        }
    }
    if sources.contains(&path) {
        format!("{up}{}{heading}", target(&path).display())
    } else if path.starts_with("docs/images") {
        format!("{up}{}", path.display())
    } else {
        format!("{REPOSITORY}/{}{heading}", path.display())
    }
}

/// Returns the anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.trim().to_lowercase().replace(' ', "-");
    kept.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
