"""site.py KUBARIUM FOLDER [LAB...]: writes each lab as a page of `demo --html` in both languages, with an index."""

import html
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# For each language: the file of a lab, the column in chapters.txt, its name, and the index's sentence.
LANGUAGES = {
    "en": ("lab.md", 1, "English", "Choose a lab. The space bar plays it."),
    "zh": ("lab.zh.md", 2, "中文", "选一个实验，按空格键播放。"),
}


def index_name(language: str) -> str:
    return "index.html" if language == "en" else f"index.{language}.html"


def index(language: str, labs: list[Path]) -> str:
    file, column, _, sentence = LANGUAGES[language]
    rows = [line.split("|") for line in (ROOT / "labs/chapters.txt").read_text().splitlines() if line[:1].isdigit()]
    chapters: dict[str, str] = {}
    for lab in labs:
        number = int(lab.name[:2])
        chapter = [row[column].strip() for row in rows if int(row[0]) <= number][-1]
        lines = (lab / file).read_text().splitlines()
        title = html.escape(next(line for line in lines if line.startswith("# "))[2:])
        entry = f'<a class="lab" href="{lab.name}.{language}.html"><b>{number}</b><span>{title}</span></a>\n'
        chapters[chapter] = chapters.get(chapter, "") + entry
    others = " ".join(
        f'<a href="{index_name(code)}">{row[2]}</a>' for code, row in LANGUAGES.items() if code != language
    )
    sections = "".join(f"<section><h3>{html.escape(name)}</h3>\n{text}</section>" for name, text in chapters.items())
    return f"""<!doctype html>
<html lang="{language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Kubarium</title>
<link rel="stylesheet" href="style.css">
<link rel="stylesheet" href="desk.css">
<div id="course"><header><h1>Kubarium</h1>{others}</header><header><h2>{sentence}</h2></header>
<div id="chapters">{sections}</div></div>
"""


def main(kubarium: str, target: str, *numbers: str) -> None:
    program, folder = Path(kubarium).resolve(), Path(target).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    labs = [lab for lab in sorted(ROOT.glob("labs/[0-9]*")) if not numbers or str(int(lab.name[:2])) in numbers]
    for language in LANGUAGES:
        for lab in labs:
            page = folder / f"{lab.name}.{language}.html"
            page.unlink(missing_ok=True)
            subprocess.run([program, "demo", lab.name, "--lang", language, "--html", page], cwd=ROOT, check=True)
        (folder / index_name(language)).write_text(index(language, labs))
    for name in ["style.css", "desk.css"]:
        shutil.copy(ROOT / "page" / name, folder)
    print(folder / "index.html")


if __name__ == "__main__":
    main(*sys.argv[1:])
