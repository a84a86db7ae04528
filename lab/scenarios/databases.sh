#!/usr/bin/env bash
# Replicated databases under Mainstay with Debian's unmodified agents, through lab/fixtures: power cut, network cut, kill of the
# daemon and standby of the promoted node, each ROUNDS times. Prints what clients lost and waited for. Needs root and the fixtures' packages.
# Usage: lab/scenarios/databases.sh pgsql|mariadb|redis [ROUNDS [FAULT...]]   (KEEP=1 leaves the lab up)
set -eu
root=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
fixtures=$root/lab/fixtures
kind=${1:?pgsql, mariadb or redis} rounds=${2:-5}
shift $(($# < 2 ? $# : 2))
[ -x "$fixtures/$kind.sh" ] || { echo "$fixtures/$kind.sh is not here" >&2; exit 1; }

# As packages have it: agents call many tools.
[ -n "${MAINSTAY_PROGRAMS:-}" ] || bash "$root/eng/native.sh"
programs=${MAINSTAY_PROGRAMS:-$root/artifacts/bin}

export LAB_DIR=${LAB_DIR:-/srv/lab-$kind} PCS=pcs SETTLE=${SETTLE:-8} AFTER=${AFTER:-20}
host_setup=true
[ "$kind" != pgsql ] || host_setup="lab exec all sh -c 'mv /etc/lab/boot /etc/lab/boot.mainstay; cp $root/lab/scenarios/pgsql-boot.sh /etc/lab/boot'"
export STACK_START="lab exec all $root/lab/labkit/host.sh install-programs $programs 1000 3 && $host_setup \
    && lab exec all /etc/lab/boot start >/dev/null \
    && until_ok 60 'three nodes online' sh -c '$fixtures/../lab exec n1 crm_mon -1 | grep -q \"Online: \\[ n1 n2 n3 \\]\"'"
case $kind in
pgsql) PCS=$root/lab/scenarios/pgsql-pcs.sh ;;
mariadb)
    request=$LAB_DIR.rejoin
    PCS="env REJOIN_REQUEST=$request $root/lab/scenarios/mariadb-pcs.sh"
    rm -f "$request"
    # What an operator does by hand on each host.
    while sleep 0.5; do
        [ -e "$request" ] || continue
        for host in n1 n2 n3; do
            "$fixtures/../lab" exec "$host" timeout 120 "$root/lab/scenarios/mariadb-rejoin.sh" 10.77.0.100 || echo "FAIL $host could not be taken back"
        done
        rm -f "$request"
    done >"$LAB_DIR.rejoin.log" 2>&1 &
    operator=$!
    trap 'kill $operator' EXIT
    ;;
esac
FAULTS=
for ((i = 0; i < rounds; i++)); do FAULTS+="${*:-poweroff cut kill move} "; done
export FAULTS
log=$LAB_DIR.log
mkdir -p "$LAB_DIR"
"$fixtures/$kind.sh" 2>&1 | tee "$log"
[ ! -e "$LAB_DIR.rejoin.log" ] || cat "$LAB_DIR.rejoin.log" >>"$log"
PYTHONPATH=$root/lab python3 - "$log" "$FAULTS" <<'PYTHON'
import json, re, sys
from labkit import evidence
text = open(sys.argv[1]).read()
rows = [json.loads(line) for line in re.findall(r"^\{.*\}$", text, re.M)]
failures = re.findall(r"^FAIL.*$", text, re.M) + [row["error"] for row in rows if "error" in row]
gaps = [max([*row.get("gaps", []), row.get("down_at_end", 0)], default=0) for row in rows]
print(f"{len(rows)} failovers, {sum(row['acked'] for row in rows)} rows acknowledged, {sum(row.get('lost', 0) for row in rows)} lost; "
      f"longest pause: median {sorted(gaps)[len(gaps) // 2] if gaps else '-'} s, worst {max(gaps, default='-')} s; {len(failures)} problems")
if not rows or len(rows) != len(sys.argv[2].split()):
    sys.exit(f"not every fault has a result; see {sys.argv[1]}")
evidence.count(len(rows), "failovers")
evidence.count(sum(row["acked"] for row in rows), "acknowledged rows")
sys.exit(bool(failures) or any(row.get("lost") for row in rows))
PYTHON
