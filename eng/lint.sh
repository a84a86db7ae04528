#!/usr/bin/env bash
# Checks every shell and Python script of the repository with shellcheck, flake8 (120 columns) and mypy --strict.
# A script is recognised by its extension or its first line. Only the files in eng/lint-exempt.txt are left out.
# Usage: eng/lint.sh [--list]   (--list prints the files that would be checked)
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."

language_of() {
    case $1 in
    *.py) echo python; return ;;
    *.sh | *.bash) echo shell; return ;;
    esac
    local first_line=
    read -r -n 100 first_line <"$1" || true
    case $first_line in
    '#!'*python*) echo python ;;
    '#!'*[/\ ]sh | '#!'*[/\ ]sh\ * | '#!'*bash* | '#!'*dash*) echo shell ;;
    esac
}

# The folder from which Python imports a file: the nearest one above it that is not a package.
import_root_of() {
    local folder
    folder=$(dirname "$1")
    while [ -e "$folder/__init__.py" ]; do folder=$(dirname "$folder"); done
    echo "$folder"
}

# Scripts in different folders may have the same name, so mypy sees one import root at a time. All may use lab/labkit.
check_types() {
    local -A files_by_root=()
    local file root files failed=0
    for file in "$@"; do files_by_root[$(import_root_of "$file")]+=$file$'\n'; done
    for root in "${!files_by_root[@]}"; do
        mapfile -t files < <(printf '%s' "${files_by_root[$root]}")
        MYPYPATH=lab:bench mypy --strict --scripts-are-modules --follow-imports=silent --no-error-summary \
            --cache-dir=artifacts/mypy "${files[@]}" || failed=1
    done
    return "$failed"
}

shell_scripts=()
python_scripts=()
tracked=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard -- . ':!*.cs' ':!*.xml' ':!*.json')
while read -r file; do
    [ -f "$file" ] || continue
    case $(language_of "$file") in
    shell) shell_scripts+=("$file") ;;
    python) python_scripts+=("$file") ;;
    esac
done < <(grep -vxFf eng/lint-exempt.txt <<<"$tracked")

if [ "${1:-}" = --list ]; then
    printf '%s\n' "${shell_scripts[@]}" "${python_scripts[@]}" | sort
    exit 0
fi
for tool in shellcheck flake8 mypy; do
    if ! command -v "$tool" >/dev/null; then
        echo "eng/lint.sh: $tool is missing: apt-get install shellcheck flake8 mypy" >&2
        exit 1
    fi
done

failed=0
shellcheck --external-sources --source-path=SCRIPTDIR "${shell_scripts[@]}" || failed=1
flake8 --max-line-length=120 "${python_scripts[@]}" || failed=1
check_types "${python_scripts[@]}" || failed=1
echo "checked ${#shell_scripts[@]} shell scripts and ${#python_scripts[@]} Python files"
exit "$failed"
