//! Checks links on all Markdown pages: the file exists, and so does the heading.

use crate::manual::block::prose;
use crate::manual::page::{Page, root};
use std::collections::BTreeMap;

/// The anchors that GitHub gives to the headings of a page.
fn anchors(page: &Page) -> Vec<String> {
    let mut seen: BTreeMap<String, usize> = BTreeMap::new();
    let mut is_code = false;
    let headings = page.text.lines().filter(|line| {
        is_code ^= line.starts_with("```");
        !is_code && line.starts_with('#')
    });
    let anchor = headings.map(|line| {
        let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        let title: String = title.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect();
        let count = seen.entry(title.clone()).or_default();
        *count += 1;
        if *count == 1 { title } else { format!("{title}-{}", *count - 1) }
    });
    anchor.collect()
}

#[test]
fn links_lead_somewhere() {
    let pages = Page::all();
    let mut wrong = Vec::new();
    let mut count = 0;
    for page in &pages {
        let folder = root().join(&page.name);
        let folder = folder.parent().expect("a page lies somewhere");
        let text = prose(&page.text);
        for link in text.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            if link.contains("://") || link.contains(' ') {
                continue;
            }
            count += 1;
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { root().join(&page.name) } else { folder.join(file) };
            let Ok(target) = target.canonicalize() else {
                wrong.push(format!("{}: there is no file `{link}`", page.name));
                continue;
            };
            let linked =
                pages.iter().find(|page| root().join(&page.name).canonicalize().is_ok_and(|path| path == target));
            if !anchor.is_empty() && linked.is_some_and(|linked| !anchors(linked).contains(&anchor.to_owned())) {
                wrong.push(format!("{}: there is no heading `{link}`", page.name));
            }
        }
    }
    assert!(count >= 15, "{count} links");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The README links to every page of the manual.
#[test]
fn the_readme_lists_every_page() {
    let readme = Page::read("README.md");
    for page in Page::all().iter().filter(|page| page.is_topic()) {
        assert!(readme.text.contains(&format!("]({})", page.name)), "README.md does not link {}", page.name);
    }
}
