#!/bin/sh
# Takes the place of an agent. It records the call, runs the real agent unchanged, and records the exit status.
call=/var/log/agent-calls/$(date +%s%N)-$$
cat /proc/$$/environ >"$call.environment"
# shellcheck disable=SC3045 # Debian's sh has ulimit -n.
{ echo "$0"; echo "$*"; pwd -P; umask; ulimit -n; id -un; } >"$call.process"
case $0 in
*/fence_*)
    if [ $# = 0 ]; then cat; fi >"$call.input"
    "/usr/libexec/real-fence-agents/${0##*/}" "$@" <"$call.input"
    ;;
*)
    # life.py takes this lock for a fault, so that no call sees the service first alive and then dead.
    agent=/usr/lib/ocf/real/${0#*/resource.d/}
    flock --shared --close "$agent" "$agent" "$@"
    ;;
esac
status=$?
echo $status >"$call.status"
exit $status
