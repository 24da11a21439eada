"""Checks a page's relative links, and the files of the repository that it names in backticks."""

import re
from collections import Counter
from pathlib import Path
from urllib.parse import unquote, urlsplit

from pages import CODE_SPAN, Page, repository_paths

LINK = re.compile(r"\]\(([^)\s]+)(?: \"[^\"]*\")?\)|^\[[^\]]+\]: +(\S+)", re.MULTILINE)
HEADING = re.compile(r"^#{1,6} +(.+)", re.MULTILINE)
PATH = re.compile(r"\.?\w[\w+.-]*(/[\w+.-]+)*/?", re.ASCII)
PLACEHOLDER = re.compile(r"\b(N|NN|NAME|FILE|DIR|LAB|STEP)\b")
SOURCE_FILE = re.compile(r"\w\.(swift|py|sh|md)$")
# Folders of sources and tests begin with a capital; Kubernetes' paths, such as pod/web, do not.
SOURCE_FOLDER = re.compile(r"[A-Z][A-Za-z]+/")


def anchors(page: Page) -> set[str]:
    """The anchors that GitHub gives to the page's headings."""
    titles = [re.sub(r"\]\([^)]*\)", "", title).strip().lower() for title in HEADING.findall(page.prose)]
    counts = Counter(re.sub(r"[^\w -]", "", title).replace(" ", "-") for title in titles)
    return {name + (f"-{index}" if index else "") for name, count in counts.items() for index in range(count)}


def dead_links(page: Page) -> list[str]:
    """Describes each relative link whose file or heading does not exist."""
    problems = []
    without_code = CODE_SPAN.sub(lambda span: re.sub(r"[^\n]", " ", span[0]), page.prose)
    for link in LINK.finditer(without_code):
        address = link[1] or link[2]
        parts = urlsplit(address)
        if parts.scheme:
            continue
        target = page.path.parent / unquote(parts.path) if parts.path else page.path
        line = page.line_at(link.start())
        if not target.exists():
            problems.append(page.problem(line, f"the link {address} leads to no file"))
        elif parts.fragment and target.suffix == ".md":
            if unquote(parts.fragment) not in anchors(Page(target, target.parent)):
                problems.append(page.problem(line, f"the link {address} leads to no heading"))
    return problems


class Repository:
    """Knows every ending of every path, so `Pacer.swift`, `REPL/Pacer` and the whole path all name one file."""

    def __init__(self, root: Path) -> None:
        paths = [path.relative_to(root).parts for path in repository_paths(root)]
        self.top_folders = {parts[0] for parts in paths if len(parts) > 1}
        self.endings = {"/".join(parts[start:]) for parts in paths for start in range(len(parts))}

    def is_claimed_by(self, text: str) -> bool:
        """Whether `text` looks like a path in the repository, and not like an object, an image or a user's file."""
        if not PATH.fullmatch(text) or PLACEHOLDER.search(text) or text.startswith(".build"):
            return False
        is_below_top = "/" in text and text.split("/")[0] in self.top_folders
        return is_below_top or bool(SOURCE_FILE.search(text) or SOURCE_FOLDER.match(text))

    def has(self, text: str) -> bool:
        """A Swift file may stand without its extension, or with a member: `Session/Defaults.seed`."""
        names = [text.rstrip("/"), text + ".swift"]
        if not SOURCE_FILE.search(text):
            names.append(text.rpartition(".")[0] + ".swift")
        return any(name in self.endings for name in names)

    def missing_files(self, page: Page) -> list[str]:
        """Describes each file or folder that the page names and the repository lacks."""
        return [
            page.problem(line, f"the repository has no {word}")
            for line, span in page.code_spans()
            for word in span.split()
            if self.is_claimed_by(word) and not self.has(word)
        ]
