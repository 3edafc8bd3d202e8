"""MkDocs hooks that make a site from pages written for GitHub.

The navigation is read from docs/README.md. Each file outside docs/ that a page links to gets a page under source/,
so the site needs no hosted repository.
"""

import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"

# Code is matched too, so that a link inside it is skipped.
CODE_OR_LINK = re.compile(r"(?s:```.*?```)|`[^`\n]*`|\]\((?P<path>\.\./[^)\s#]+)(?:#[^)\s]*)?\)")
INDEX_ROW = re.compile(r"\| \[(.+?)\]\(([^)]+\.md)\)")
LIST_MARKER = re.compile(r"(-|\d+\.) ")


def on_config(config: MkDocsConfig) -> None:
    config.nav = [{"Overview": "README.md"}]
    for section in (DOCS / "README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        pages = [{title: path} for title, path in INDEX_ROW.findall(section)]
        if pages:
            config.nav.append({section.splitlines()[0]: pages})


def on_files(files: Files, config: MkDocsConfig) -> None:
    targets = set()
    for file in files.documentation_pages():
        for match in CODE_OR_LINK.finditer(file.content_string):
            if target := source_target(file, match):
                targets.add(target)
    for target in sorted(targets):
        files.append(File.generated(config, source_uri(target), content=source_page(target)))


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    def relink(match: re.Match[str]) -> str:
        target = source_target(page.file, match)
        if target is None:
            return match[0]
        return f"]({posixpath.relpath(source_uri(target), posixpath.dirname(page.file.src_uri) or '.')})"

    if page.file.generated_by:
        return markdown
    if page.file.src_uri.startswith(("development/", "CHANGELOG")):
        page.meta["search"] = {"boost": 0.3}  # Users' pages come first.
    if page.file.src_uri == "crd-reference.md":
        # It has a title per resource, and the table of contents would end at the second.
        markdown = f"# {page.title}\n\n" + re.sub(r"(?m)^#", "##", markdown)
    return indent_list_items(CODE_OR_LINK.sub(relink, markdown))


def on_page_content(html: str, **_: object) -> str:
    """GitHub unescapes a pipe in a table's code, and Python-Markdown does not."""
    return re.sub(r"<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)


def source_target(file: File, match: re.Match[str]) -> Path | None:
    """The link's target, if it exists outside docs/. MkDocs checks all other links."""
    if not match["path"]:
        return None
    target = ((DOCS / file.src_uri).parent / match["path"]).resolve()
    return target if target.exists() and target.is_relative_to(ROOT) and not target.is_relative_to(DOCS) else None


def source_uri(target: Path) -> str:
    # MkDocs leaves out names that start with a dot.
    return f"source/{target.relative_to(ROOT).as_posix()}.md".replace("/.", "/")


def source_page(target: Path) -> str:
    if target.is_dir():
        text = "\n".join(sorted(entry.name for entry in target.iterdir()))
    else:
        text = target.read_text(encoding="utf-8")
    language = target.suffix[1:] or "text"
    return f"---\nsearch: {{exclude: true}}\n---\n# `{target.relative_to(ROOT)}`\n\n`````{language}\n{text}\n`````\n"


def indent_list_items(markdown: str) -> str:
    """GitHub indents an item's content by the width of its marker. Python-Markdown needs four spaces."""
    lines = []
    padding = 0
    fenced = False
    for line in markdown.splitlines():
        if line.startswith("```"):
            fenced = not fenced
        if line.startswith(" "):
            line = " " * padding + line
        elif line:
            marker = None if fenced else LIST_MARKER.match(line)
            padding = 4 - marker.end() if marker else 0
        lines.append(line)
    return "\n".join(lines)
