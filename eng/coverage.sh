#!/usr/bin/env bash
# Reports which lines of the product the quick tests run. The results are in artifacts/coverage.
#
# Usage: eng/coverage.sh [--no-build] [--long] [PROJECT...]
#   --long    also runs the suite "long", which takes several times as long
#   PROJECT   a test project, such as Mainstay.Agents.Tests; by default all that "dotnet test" runs
#
# The script needs python3 on x86-64. It installs Microsoft's dotnet-coverage into artifacts/tools.
set -eu -o pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
export DOTNET_COVERAGE_TELEMETRY_OPTOUT=1 DOTNET_COVERAGE_NOLOGO=1

version=18.12.0
tools=artifacts/tools/dotnet-coverage-$version
results=artifacts/coverage

builds=true
left_out=(Suite=Long Suite=Host Suite=Recorded)
projects=()
for argument in "$@"; do
    case $argument in
    --help) sed -n '2,/^set /s/^# \?//p' eng/coverage.sh; exit 0 ;;
    --no-build) builds=false ;;
    --long) left_out=(Suite=Host Suite=Recorded) ;;
    *)
        if [ ! -f "tests/$argument/$argument.csproj" ]; then
            echo "eng/coverage.sh: '$argument' is no project in tests: give a name such as Mainstay.Agents.Tests" >&2
            exit 64
        fi
        projects+=("$argument") ;;
    esac
done

targets=("${projects[@]/#/tests/}")
if [ "${#projects[@]}" = 0 ]; then
    targets=(Mainstay.slnx)
    mapfile -t projects < <(sed -n 's#.*"tests/\([^/]*\.Tests\)/.*#\1#p' Mainstay.slnx)
fi
if $builds; then
    for target in "${targets[@]}"; do dotnet build "$target"; done
fi
[ -x "$tools/dotnet-coverage" ] || dotnet tool install dotnet-coverage --version "$version" --tool-path "$tools"

rm -rf "$results"
mkdir -p "$results"
failed=0
for project in "${projects[@]}"; do
    echo "Running $project"
    if ! "$tools/dotnet-coverage" collect --settings eng/coverage.xml --output-format cobertura \
        --output "$results/$project.cobertura.xml" -- "artifacts/build/bin/$project/debug/$project" --no-ansi \
        --filter-not-trait "${left_out[@]}" >"$results/$project.log" 2>&1; then
        echo "eng/coverage.sh: $project has failed, so the figures may be too low: read $results/$project.log" >&2
        failed=1
    fi
done
python3 eng/coverage-report.py "$results"
exit "$failed"
