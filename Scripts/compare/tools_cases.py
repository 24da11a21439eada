"""The cases that nobody wrote by hand: every option of a program, and seeded scripts."""

import re
import shlex
from collections.abc import Callable, Iterator
from random import Random

from tools_options import said

SEED = 47
TEXT = r"printf 'b 2\tx\n\n\nB 10\nb 2\tx\na:1 \n'"
CHANGES = r"; echo $?; find . -newer app.log -type f | sort | xargs -r stat -c '%n %s %a'; ls"
# How each program is called; OPTION is replaced.
CALLS = {
    name: f"{TEXT} | {name} OPTION" for name in "base64 cat expand fold head md5sum nl od sort tac tail uniq wc".split()
} | {
    "basename": "basename OPTION a/b2 c",
    "cmp": "cmp OPTION top.txt pods.txt",
    "comm": "comm OPTION <(seq 3) <(seq 2 4)",
    "cp": "cp OPTION top.txt para.txt" + CHANGES,
    "cut": f"{TEXT} | cut -f1 OPTION",
    "diff": "diff -L a -L b OPTION <(printf 'a\\nb \\nc\\n') <(printf 'A\\nb\\n\\nc\\n')",
    "du": "du -b OPTION top.txt para.txt",
    "grep": "grep OPTION -e 'b-.' top.txt pods.txt",
    "join": "join OPTION <(printf 'a 1\\nb 2\\n') <(printf 'a 2\\nc 3\\n')",
    "ls": "ls OPTION top.txt app.log two.yaml",
    "mkdir": "mkdir OPTION d" + CHANGES,
    "mv": "mv OPTION top.txt para.txt" + CHANGES,
    "paste": "paste OPTION top.txt para.txt",
    "rm": "rm OPTION top.txt" + CHANGES,
    "sed": "sed OPTION -e '$s/b\\|e/x/;1p' top.txt para.txt" + CHANGES,
    "seq": "seq OPTION 9 10",
    "split": "split OPTION top.txt" + CHANGES,
    "tr": f"{TEXT} | tr OPTION ab x",
    "xargs": f"{TEXT} | xargs OPTION echo",
}
# Their answers depend on the machine or on chance.
UNSTEADY = "--help --version --inode --random-sort --dired --context --debug --show-limits".split()


def options() -> Iterator[str]:
    for name, call in CALLS.items():
        for line in said([name, "--help"]).stdout.splitlines():
            found = re.match(r" {2,6}(-\w|--[\w-]+)(?:, -\w)?(?:,? (--[\w-]+))?(=| [A-Z]+\b)?", line)
            if found and not set(found.groups()) & set(UNSTEADY):
                yield call.replace("OPTION", found[1] + (" 2" if found[3] else ""))


def grow(random: Random, leaves: list[str], forms: list[str], depth: int) -> str:
    """A random tree of `forms`, in which each _ stands for another."""
    if depth == 0 or random.random() < 0.15:
        return random.choice(leaves)
    return re.sub("_", lambda _: grow(random, leaves, forms, depth - 1), random.choice(forms))


def control_flow(random: Random) -> str:
    leaves = ["true", "false", "echo a", "echo $?", "f", "(exit 3)", "[[ -n $v ]]", "((v++))"]
    forms = ["_; _", "_ && _", "_ || _", "{ _; }", "( _ )", "! { _; }", "{ _; } | cat", "w=$( _ )"]
    forms += ["if _; then _; fi", "if _; then _; else _; fi", "for i in 1 2; do _; done"]
    forms += ["while _; do _; break; done", "case a in a) _;; esac"]
    setting = random.choice(["set -e", "set -eo pipefail", "trap 'echo E' ERR", ":"])
    return f"f() {{ false; echo f; }}; {setting}; {grow(random, leaves, forms, 3)}; echo end $?"


def arithmetic(random: Random) -> str:
    forms = [f"_ {sign} _" for sign in "+ - * < == && || & | ^".split()]
    forms += ["(_)", "(_) / 3", "(_) % 4", "-(_)", "!(_)", "(_ ? _ : _)", "(n += _)"]
    return f"n=5; echo $(( {grow(random, ['n', '2', '7', '-3', '0'], forms, 4)} )) $n"


def jq_filter(random: Random) -> str:
    leaves = [".", ".a", ".a[]", ".[]?", ".b.c", ".[0]?", "1", '"x"', "null", "empty", "length"]
    leaves += ["keys", "type", "tojson", ".a[1:]", "add", "..", "not"]
    forms = ["_ | _", "(_, _)", "[_]", "{k: (_)}", "(_)?", "(_) + (_)", "(_) // (_)", "(_) == (_)"]
    forms += ["map(_)", "select(_)", 'try (_) catch "e"', "if _ then _ else _ end", "first(_)"]
    forms += ["((_) as $v | [$v, (_)])", "(.a[0] |= (_))", "(.b.d = (_))", "del(.a[] | select(_))"]
    forms += ["reduce (_) as $v (0; . + 1)", "[limit(2; _)]"]
    program = grow(random, leaves, forms, 3)
    return f"""jq -c {shlex.quote(program)} <<< '{{"a":[1,[2],null],"b":{{"c":"x"}}}}'"""


def pattern(random: Random) -> str:
    leaves = ["a", "e", ".", "[a-m]", "[^ ]", "[[:digit:]]", r"\w", r"\s", ":"]
    forms = ["__", "___", "(_|_)", "(_)+", "(_)?_", "(_){2}", "(_)*_"]
    # glibc forgets a boundary inside a repetition, so one stands only in front.
    text = random.choice(["", "", r"\b"]) + grow(random, leaves, forms, 3)
    calls = ["grep -Eo '_'", "grep -Po '_'", "sed -E 's/_/<&>/g'", "sed -nE '/_/{s//-/p}'"]
    return random.choice(calls).replace("_", text) + " top.txt"


def vi_keys(random: Random) -> str:
    motions = "h j k l w b e W B E 0 ^ $ G gg } { fa t: 2j 3w 2b 2l".split()
    changes = "x X dd D J p P >> << ~ rz u . ia<Esc> Ab<Esc> oc<Esc> Od<Esc> yy 2dd".split()
    keys = [":set sw=2 et<CR>yy", f"{random.randint(1, 13)}G"]
    for _ in range(6):
        motion = random.choice(motions)
        operated = random.choice(["d", "y", "gU", ">"]) + motion
        selected = random.choice(["v", "V"]) + motion + random.choice("dy~>")
        keys.append(random.choice([motion, motion, random.choice(changes), operated, selected]))
    return "".join(keys)


def seeded(make: Callable[[Random], str], count: int) -> list[str]:
    random = Random(SEED)
    return list(dict.fromkeys(make(random) for _ in range(count)))
