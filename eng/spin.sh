#!/usr/bin/env bash
# Checks the models in docs/internals/models with Spin. "eng/spin.sh --help" has the options.
set -eu
exec env --chdir="$(dirname "$(readlink -f "$0")")" python3 -B -m models "$@"
