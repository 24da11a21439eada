"""Finds the project's Markdown pages, and separates each page's prose from its fenced blocks."""

import os
import re
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FENCE = re.compile(r"( *)(`{3,})([^`]*)")
CODE_SPAN = re.compile(r"(?<!`)(`+)(?!`)((?:(?!\n\n).)+?)(?<!`)\1(?!`)", re.DOTALL)


@dataclass
class Block:
    """A fenced block. `info` holds the words behind the opening fence, and `line` is that fence's number."""

    info: list[str]
    line: int
    lines: list[str] = field(default_factory=list)

    def numbered(self) -> list[tuple[int, str]]:
        return list(enumerate(self.lines, self.line + 1))


class Page:
    """One Markdown file. In `prose`, the lines of its blocks are empty, so that line numbers still hold."""

    def __init__(self, path: Path, root: Path = ROOT) -> None:
        self.path = path
        self.name = path.relative_to(root).as_posix()
        self.blocks: list[Block] = []
        prose = []
        indent = fence = ""
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if fence and line.strip() == fence:
                fence = ""
            elif fence:
                self.blocks[-1].lines.append(line.removeprefix(indent))
            elif opening := FENCE.fullmatch(line):
                indent, fence = opening[1], opening[2]
                self.blocks.append(Block(opening[3].split(), number))
            else:
                prose.append(line)
                continue
            prose.append("")
        self.prose = "\n".join(prose)

    def blocks_of(self, language: str) -> list[Block]:
        return [block for block in self.blocks if block.info[:1] == [language]]

    def line_at(self, offset: int) -> int:
        """The number of the line that holds this offset of `prose`."""
        return self.prose.count("\n", 0, offset) + 1

    def code_spans(self) -> list[tuple[int, str]]:
        """The texts between backticks, each with the number of its line."""
        return [(self.line_at(span.start()), " ".join(span[2].split())) for span in CODE_SPAN.finditer(self.prose)]

    def problem(self, line: int, text: str) -> str:
        return f"{self.name}:{line}: {text}"


def repository_paths(root: Path = ROOT) -> list[Path]:
    """All files and folders below `root`, without those of git, of builds and of caches."""
    paths: list[Path] = []
    for folder, folders, files in os.walk(root):
        folders[:] = [
            name for name in folders if not re.fullmatch(r"\.git|\.build.*|dist|node_modules|.*cache_*", name)
        ]
        paths += [Path(folder, name) for name in folders + files]
    return sorted(paths)


def all_pages(root: Path = ROOT) -> list[Page]:
    """Every page of the project. Test data, scenarios and the labs' texts are not pages."""
    paths = [path.relative_to(root) for path in repository_paths(root) if path.suffix == ".md"]
    paths = [path for path in paths if "testdata" not in path.parts]
    return [Page(root / path, root) for path in paths if path.parts[0] != "labs"]
