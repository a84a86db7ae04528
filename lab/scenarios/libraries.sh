#!/usr/bin/env bash
# Plays the outside scenarios of Corosync's libraries, each of them once.
# Usage: lab/scenarios/libraries.sh JUDGE PROGRAMS --stack mainstay|mixed|corosync [OPTION...]
# JUDGE is the path of run_libraries.py, which gets the options. PROGRAMS is the folder of Mainstay's programs.
#
# The recordings assume that the ring has finished its work before a client takes the next step. For example, one client
# polls as a quorum device, and expects quorum in the answer to its next call. The judge turns the daemons' real-time
# priority off, so a client can overtake the ring, and Corosync then fails its own recordings.
#
# Here the daemons have real-time priority and share one processor with the clients. A client therefore runs only while
# all daemons wait, however busy the machine is. A flooded daemon cannot stall the machine's other processors.
set -euo pipefail
if [ $# -lt 4 ]; then
    sed -n '3s/^# //p' "$0" >&2
    exit 64
fi
judge=$1
programs=$(realpath "$2")
shift 2
export LAB_DIR=${LAB_DIR:-/srv/lab}
LAB_TOOL=$(realpath "$(dirname "$0")/../lab")
export LAB_TOOL

if ! chrt --fifo 1 true; then
    echo 'libraries.sh: real-time priority is not permitted: run as root with CAP_SYS_NICE and a real-time budget' >&2
    exit 1
fi

# Usage: write_starter FILE DAEMON
write_starter() {
    printf '#!/bin/bash\nexec chrt --fifo 1 %q "$@"\n' "$2" >"$1"
    chmod +x "$1"
}

# The judge takes Mainstay's programs from one folder, and Corosync from the search path.
starters=$(realpath -m "$LAB_DIR-starters")
trap 'rm -rf "$starters"' EXIT
mkdir -p "$starters/mainstay" "$starters/path"
write_starter "$starters/mainstay/mainstay-ring" "$programs/mainstay-ring"
ln -sfn "$programs/mainstay" "$starters/mainstay/corosync-cmapctl"
ln -sfn "$programs/mainstay" "$starters/mainstay/corosync-quorumtool"
write_starter "$starters/path/corosync" /usr/sbin/corosync

# The choice is random, so that runs side by side do not all take the same processor.
processor=$(python3 -c 'import os, random; print(random.choice(list(os.sched_getaffinity(0))))')
PATH=$starters/path:$PATH taskset --cpu-list "$processor" \
    python3 -B "$judge" --bin "$starters/mainstay" --tries 1 "$@"
