#!/usr/bin/env bash
# check.sh [--fix]: checks the Python, shell and JavaScript files that exempt.txt does not list, tracked
# by git or not. All get their linter; those outside Tests also get their type checker.
# --fix corrects the layout, and the findings that have a safe correction.
set -euo pipefail
cd "$(dirname "$0")/../.."
here=Scripts/lint
fail() { echo "lint: $*" >&2; exit 1; }
fix=${1:-}
[[ $fix =~ ^(--fix)?$ ]] || fail "usage: check.sh [--fix]"

installed=$("$here/install.sh" --where)
# The tsc of conda-forge finds its files by CONDA_PREFIX.
if [ -d "$installed" ]; then export PATH=$installed/bin:$PATH CONDA_PREFIX=$installed; fi
for tool in biome mypy ruff shellcheck tsc; do
    command -v "$tool" >/dev/null ||
        fail "$tool is missing; run 'make linters', or put the version of $here/linters.txt on your PATH."
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# find_language FILE: sets $language by the file's ending, or else by its first line.
find_language() {
    local first=
    case $1 in
    *.py | *.pyi) language=python ;;
    *.sh | *.bash) language=shell ;;
    *.js | *.mjs | *.cjs | *.ts) language=javascript ;;
    *)
        IFS= read -r -n 200 first <"$1" || true
        if [[ $first =~ ^#!.*[/\ ]python[0-9.]*(\ |$) ]]; then language=python
        elif [[ $first =~ ^#!.*[/\ ](ba|da|k)?sh(\ |$) ]]; then language=shell
        elif [[ $first =~ ^#!.*[/\ ]node(js)?(\ |$) ]]; then fail "$1 needs the ending .js, or biome and tsc skip it."
        else language=
        fi
        ;;
    esac
}

declare -A is_exempt
while IFS= read -r file; do is_exempt[$file]=yes; done < <(grep '^[^#]' "$here/exempt.txt")
git ls-files -z --cached --others --exclude-standard >"$work/files"
python=() shell=() javascript=() typed_python=() typed_javascript=()
while IFS= read -r -d '' file; do
    if [ ! -f "$file" ] || [ -n "${is_exempt[$file]:-}" ]; then continue; fi
    find_language "$file"
    case $language:$file in
    # These are input for the simulated shell.
    shell:labs/* | shell:*/testdata/* | shell:Tests/Exercises/*) ;;
    shell:*) shell+=("./$file") ;;
    python:Tests/*) python+=("./$file") ;;
    python:*) python+=("./$file") typed_python+=("./$file") ;;
    javascript:Tests/*) javascript+=("./$file") ;;
    javascript:*) javascript+=("./$file") typed_javascript+=("./$file") ;;
    esac
done <"$work/files"

run_ruff() {
    local status=0 options=(--quiet --no-cache)
    ruff check "${options[@]}" ${fix:+--fix} "$@" || status=1
    [ -n "$fix" ] || options+=(--diff)
    ruff format "${options[@]}" "$@" || status=1
    return $status
}

run_shellcheck() { shellcheck --external-sources --source-path SCRIPTDIR "$@"; }

run_biome() { biome check --error-on-warnings ${fix:+--write} "$@"; }

# Each file is checked alone, because scripts in different folders may have the same name.
run_mypy() {
    local file status=0 options=(--strict --follow-imports silent --no-error-summary --cache-dir "$work/mypy")
    for file in "${!is_exempt[@]}"; do
        if [[ /$file =~ /([a-z_]+)\.py$ ]]; then options+=(--untyped-calls-exclude "${BASH_REMATCH[1]}"); fi
    done
    for file in "$@"; do mypy "${options[@]}" "$file" || status=1; done
    return $status
}

# tsc also reports on the files that these import, so the findings in exempt files are dropped.
run_tsc() {
    local line is_shown=yes findings=0 dropped=0
    tsc --allowJs --checkJs --strict --noEmit --pretty false --skipLibCheck --target es2022 --lib es2023,dom,dom.iterable \
        --module es2022 --moduleResolution bundler "$@" >"$work/tsc" 2>&1 && return
    while IFS= read -r line; do
        # An indented line continues a finding.
        if [[ $line == [^\ ]* ]]; then
            if [[ $line =~ ^([^\(]+)\( && -n ${is_exempt[${BASH_REMATCH[1]}]:-} ]]; then
                is_shown='' dropped=$((dropped + 1))
            else
                is_shown=yes findings=$((findings + 1))
            fi
        fi
        if [ -n "$is_shown" ]; then echo "$line"; fi
    done <"$work/tsc"
    [ "$findings" -eq 0 ] && [ "$dropped" -gt 0 ]
}

# check TOOL FILE...: runs run_TOOL on the files, if there are any, and notes a failure.
failed=()
check() {
    if [ $# -gt 1 ]; then "run_$1" "${@:2}" || failed+=("$1"); fi
}
check ruff "${python[@]}"
check shellcheck "${shell[@]}"
check biome "${javascript[@]}"
check mypy "${typed_python[@]}"
check tsc "${typed_javascript[@]}"
[ ${#failed[@]} -eq 0 ] || fail "see the findings of ${failed[*]} above; '$here/check.sh --fix' corrects the layout."
