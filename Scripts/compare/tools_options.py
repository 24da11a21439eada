"""Asks the real programs which options they know, and writes that down as Swift data."""

import re
import string
import subprocess
from pathlib import Path

DATA = Path(__file__).parents[2] / "Sources/Node/Userland/Programs/RealOptionsData.swift"
# They stop at a wrong option before they do anything.
GETOPT = """base64 basename cat chgrp chmod chown cmp column comm cp cut date df diff dirname du env
expand fold free grep gunzip gzip head hexdump id install join ln ls md5sum mkdir mktemp mv nl nproc
numfmt od paste pgrep pkill readlink realpath rev rm rmdir sed seq sha1sum sha256sum sha512sum shuf
sleep sort split stat strings tac tail tar tee timeout touch tr truncate uname uniq wc
xargs""".split()
# Of these only the help is read.
HELP = {"awk": ["--help"], "bash": ["-c", "bash --help; help set"], "curl": ["--help", "all"]}
HELP |= {"jq": ["--help"], "yq": ["--help"]}
HELM_COMMANDS = """install upgrade template lint list status history rollback uninstall test package
pull create get/values get/all repo/add repo/update search/repo show/values dependency/update"""
WRONG = "--zz9"


def said(words: list[str]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=30)


def listed(text: str) -> set[str]:
    """The options in a help text."""
    found = set(re.findall(r"(?<![\w-])(--[a-z][\w.-]*\w|-[\w#:])(?![\w-])", text))
    groups = re.findall(r"[\s[]-([A-Za-z]{3,})[\s\]]", text)
    return found | {f"-{letter}" for group in groups for letter in group}


def known(program: list[str], candidates: set[str]) -> set[str]:
    """Those of `candidates` that the program does not complain about."""

    def is_known(option: str) -> bool:
        error = said([*program, option, WRONG, WRONG]).stderr
        return f"invalid option -- '{option[1]}'" not in error and f"option '{option}'\n" not in error

    return set(filter(is_known, candidates))


def row(name: str, program: list[str], options: set[str]) -> str:
    letters = "".join(sorted(option[1] for option in options if len(option) == 2))
    names = sorted(option[2:] for option in options if len(option) > 2)
    return " ".join([name, str(said([*program, WRONG]).returncode), f"-{letters}", *names])


def write() -> None:
    letters = {f"-{letter}" for letter in string.ascii_letters + string.digits}
    applets = said(["busybox", "--list"]).stdout.split()
    hosts: list[str] = []
    busybox: list[str] = []
    for name in GETOPT:
        long = {option for option in listed(said([name, "--help"]).stdout) if len(option) > 2}
        hosts.append(row(name, [name], known([name], letters | long)))
        applet = ["busybox", name]
        # Some applets read their options by hand; their help has to do then.
        if name in applets and "invalid option" in said([*applet, "-@"]).stderr:
            busybox.append(row(name, applet, known(applet, letters | long)))
        elif name in applets:
            busybox.append(row(name, applet, listed("".join(said([*applet, "--help"]).stderr))))
    for name, words in HELP.items():
        hosts.append(row(name, [name], listed(said([name, *words]).stdout)))
    helm = [said(["helm", *path.split("/"), "--help"]).stdout for path in HELM_COMMANDS.split()]
    hosts.append(row("helm", ["helm"], listed("\n".join(helm))))
    tables = [("hosts", hosts), ("busyBox", busybox)]
    DATA.write_text(
        "// Written by `make compare WITH=tools`. Each line has a program, its exit code for a wrong option,\n"
        "// its letters and its long names.\n"
        "enum RealOptionsData {\n"
        + "\n".join(
            f'    static let {name} = """\n' + "".join(f"        {line}\n" for line in sorted(rows)) + '        """\n'
            for name, rows in tables
        )
        + "}\n"
    )
