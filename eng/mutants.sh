#!/usr/bin/env bash
# Breaks each rule of the leases in a copy of the C# code, and expects a test to fail. --help has the options.
set -eu
exec env PYTHONPATH="$(dirname "$(readlink -f "$0")")" python3 -B -m mutants "$@"
