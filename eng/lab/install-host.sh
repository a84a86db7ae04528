#!/bin/sh
# The player of the outside recordings (CONTRIBUTING.md) calls this path. Nothing in the repository does.
# Usage, inside a lab host: install-host.sh BIN TOKEN_MS NODES
exec sh "$(dirname "$(readlink -f "$0")")/../../lab/labkit/host.sh" install-programs "$@"
