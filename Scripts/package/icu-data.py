"""icu-data.py LIBRARY OBJECT: writes an OBJECT with the tables of ICU that Kubarium can reach.

Swift's Foundation brings all tables of ICU in the static LIBRARY. The script prints the option with which the linker
takes those of OBJECT instead.

Kubarium needs ICU to read older encodings and to normalize names, so the converters, the properties of characters
and the locales' own files stay. The folders go: they hold collations, word breaks, and the names of units,
currencies, languages, regions and time zones in each language.

The format is that of a .dat package: a header, a count, a pair of offsets for each item, the names, and the items.
"""

import struct
import subprocess
import sys
import tempfile
from pathlib import Path

MEMBER = "icu_packaged_data.cpp.o"
ALIGNMENT = 16


def items_of(table: bytes) -> dict[bytes, bytes]:
    """The items by their names, in their order. Offsets count from the start of `table`."""
    (count,) = struct.unpack_from("=I", table)
    offsets = list(struct.iter_unpack("=II", table[4 : 4 + 8 * count]))
    ends = [start for _, start in offsets[1:]] + [len(table)]
    return {
        table[name : table.index(0, name)]: table[start:end] for (name, start), end in zip(offsets, ends, strict=True)
    }


def table_of(items: dict[bytes, bytes]) -> bytes:
    names = b"".join(name + b"\0" for name in items)
    name_offset = 4 + 8 * len(items)
    names += bytes(-(name_offset + len(names)) % ALIGNMENT)
    item_offset = name_offset + len(names)
    table = struct.pack("=I", len(items))
    for name, item in items.items():
        table += struct.pack("=II", name_offset, item_offset)
        name_offset += len(name) + 1
        item_offset += len(item)
    return table + names + b"".join(items.values())


def without_folders(package: bytes) -> bytes:
    (header,) = struct.unpack_from("=H", package)
    # Each name begins with that of the package, as in icudt76l/coll/de.res.
    kept = {name: item for name, item in items_of(package[header:]).items() if name.count(b"/") == 1}
    return package[:header] + table_of(kept)


def main(library: Path, result: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:

        def run(*words: str | Path) -> str:
            return subprocess.run(words, cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout

        run("ar", "x", library, MEMBER)
        symbol = run("nm", "--extern-only", "--defined-only", "--just-symbols", MEMBER).strip()
        run("objcopy", "--output-target=binary", "--only-section=.rodata", MEMBER, "all.dat")
        Path(folder, "kept.dat").write_bytes(without_folders(Path(folder, "all.dat").read_bytes()))
        Path(folder, "kept.s").write_text(
            f'.section .rodata\n.balign {ALIGNMENT}\n.globl __wrap_{symbol}\n__wrap_{symbol}:\n.incbin "kept.dat"\n'
        )
        run("as", "--noexecstack", "kept.s", "-o", result)
    print(f"--wrap={symbol}")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
