"""Adapts the manual, which is written to be read in the repository, to MkDocs.

The site is self-contained. A file or directory outside docs/ that a page links to becomes a page
under source/, and a link to a package-info.java leads to the Javadoc if it has that package.
"""

import logging
import posixpath
import re
from pathlib import Path

from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
GENERATED = ROOT / ".synod/site/generated"
NOT_SOURCES = {"target", "out", ".git", ".synod", "node_modules"}
# A larger directory is listed without links, or most of the repository would be on the site.
MOST_LINKED_FILES = 30
UNSEARCHED = "---\nsearch: {exclude: true}\nhide: [toc]\n---\n"

INDEX_ROW = re.compile(r"\| \[(.+?)\]\((.+?)\) \|")
LINK = re.compile(r"\]\((?![a-z]+:)([^)#\s]+)(#[^)]*)?\)")
FENCED = re.compile(r"(?ms)(^ *```.*?^ *```$)")
ALERT = re.compile(r"(?m)^> \[!([A-Z]+)\]\n((?:>.*\n?)+)")
LIST_ITEM = re.compile(r"( *)(?:[-*]|\d+\.) +")

log = logging.getLogger("mkdocs.hooks")


def on_config(config):
    """The navigation has the headings and rows of the index."""
    parts = {}
    for line in read("docs/README.md").splitlines():
        if line.startswith("## "):
            pages = parts[line[3:]] = []
        elif row := INDEX_ROW.match(line):
            pages.append({row[1]: row[2]})
    config.nav = [
        {"Contents": "README.md"},
        *({title: pages} for title, pages in parts.items()),
        {"Javadoc": "api/index.html"},
    ]


def on_files(files, config):
    pending = []
    for page in files.documentation_pages():
        page.content_string = adapt("docs/" + page.src_uri, page.content_string, pending)
    while pending:
        path = pending.pop()
        if not files.get_file_from_path(uri(path)):
            content = source_page(path, pending)
            files.append(File.generated(config, uri(path), content=content))
    for file in GENERATED.rglob("*"):
        if file.is_file():
            name = file.relative_to(GENERATED).as_posix()
            # The licenses of Javadoc's scripts are Markdown, but no pages.
            name = re.sub(r"\.md$", ".txt", name)
            files.append(
                File.generated(
                    config, name, abs_src_path=str(file), inclusion=InclusionLevel.NOT_IN_NAV
                )
            )


def on_post_page(html, page, config):
    """Mermaid is large, so only the pages with a diagram load it."""
    if 'class="mermaid"' not in html:
        return html
    script = relative("mermaid.min.js", page.file.src_uri)
    return html.replace("</head>", f'<script src="{script}"></script></head>', 1)


def on_page_content(html, **_):
    """In a table, GitHub also removes the backslash of an escaped bar from code."""
    return re.sub(r"(?s)<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def uri(path):
    """The place on the site of a path in the repository."""
    if path.startswith("docs/"):
        return path.removeprefix("docs/")
    # MkDocs and web servers ignore names that begin with a dot.
    return "source/" + re.sub(r"(^|/)\.", r"\1_", path).removesuffix(".md") + ".md"


def relative(target, page):
    return posixpath.relpath(target, posixpath.dirname(page) or ".")


def link(path, target, pending):
    """The address of a path in the repository, as seen from the page of another."""
    if (ROOT / target / "README.md").is_file():
        target = posixpath.normpath(target + "/README.md")
    if package := re.fullmatch(r".*/src/main/java/(.+)/package-info\.java", target):
        summary = f"api/{package[1]}/package-summary.html"
        if (GENERATED / summary).is_file():
            return relative(summary, uri(path))
    if target.startswith("..") or not (ROOT / target).exists():
        log.warning("%s links to %s, which is not in the repository", path, target)
    elif not target.startswith("docs/"):
        pending.append(target)
    return relative(uri(target), uri(path))


def adapt(path, markdown, pending):
    """Rewrites links, callouts and the indentation of lists."""

    def relink(found):
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), found[1]))
        return f"]({link(path, target, pending)}{found[2] or ''})"

    parts = FENCED.split(indent_lists(markdown))
    parts[0::2] = [ALERT.sub(admonition, LINK.sub(relink, prose)) for prose in parts[0::2]]
    return "".join(parts)


def admonition(alert):
    """GitHub's callout is a quotation that begins with its kind, such as [!WARNING]."""
    return f"!!! {alert[1].lower()}\n" + re.sub(r"(?m)^> ?", "    ", alert[2])


def indent_lists(markdown):
    """Python-Markdown needs four spaces for each level of a list, and GitHub only two or three."""
    lines, columns, fenced = [], [], False
    for line in markdown.split("\n"):
        indentation = len(line) - len(line.lstrip(" "))
        if not line.strip():
            lines.append(line)
            continue
        open_lists = len(columns)
        while not fenced and columns and indentation < columns[-1]:
            columns.pop()
        item = None if fenced else LIST_ITEM.match(line)
        # After a second paragraph of an item, the next item needs an empty line before it.
        if item and open_lists > len(columns) and lines[-1] and after_paragraph(lines):
            lines.append("")
        lines.append("    " * len(columns) + line[columns[-1] :] if columns else line)
        if item:
            columns.append(item.end())
        if line.lstrip().startswith("```"):
            fenced = not fenced
    return "\n".join(lines)


def after_paragraph(lines):
    """Whether the last lines are a block of their own, rather than the beginning of an item."""
    for line in reversed(lines):
        if LIST_ITEM.match(line):
            return False
        if not line.strip():
            return True
    return False


def source_page(path, pending):
    file = ROOT / path
    if file.suffix == ".md":
        return adapt(path, read(path), pending)
    heading = f"{UNSEARCHED}# {file.name}\n\n`{path}`\n\n"
    if file.is_file():
        return f"{heading}````````{file.suffix[1:] or 'text'}\n{read(path)}\n````````\n"
    names = sorted(
        each.relative_to(file).as_posix()
        for each in file.rglob("*")
        if each.is_file() and NOT_SOURCES.isdisjoint(each.relative_to(file).parts)
    )
    if len(names) > MOST_LINKED_FILES:
        return heading + "".join(f"- `{name}`\n" for name in names)
    return heading + "".join(
        f"- [`{name}`]({link(path, f'{path}/{name}', pending)})\n" for name in names
    )
