#!/usr/bin/env bash
# Runs the arm64 programs under qemu-user.
#   cases      The recorded cases of the scheduler and the tools must have the same results as on x86-64.
#   cluster    An address fails over from an x86-64 node to an arm64 node, and back.
# Usage: lab/scenarios/arm64.sh [cases] [cluster]   (needs root, qemu-user-static and gcc-aarch64-linux-gnu)
set -eu -o pipefail
checkout=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
cases=${MAINSTAY_SHARED:-$checkout/../shared}/cases
work=$checkout/artifacts/arm64
native=$checkout/artifacts/bin
lab=$checkout/lab/lab
export LAB_DIR=${LAB_DIR:-/srv/lab-arm64-$$}

# The programs load OpenSSL and zlib by name, so Debian's arm64 libraries are unpacked into a folder.
fetch_libraries() {
    [ ! -e "$work/root/complete" ] || return 0
    local package apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root
        -o Dir::State::Lists="$work/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$work/cache")
    mkdir -p "$work"/{lists/partial,cache/archives/partial,root}
    "${apt[@]}" update || true
    (cd "$work/cache" && "${apt[@]}" download libc6 libgcc-s1 libssl3 zlib1g)
    for package in "$work"/cache/*.deb; do dpkg-deb --extract "$package" "$work/root"; done
    # qemu would show the programs these folders instead of the host's.
    rm -rf "${work:?}"/root/{etc,usr/share}
    touch "$work/root/complete"
}

# Makes a folder like artifacts/bin whose programs start the arm64 ones.
write_wrappers() {
    local program
    rm -rf "${work:?}/bin"
    mkdir -p "$work/bin"
    for program in "$native"-aarch64/*; do
        if [ -L "$program" ]; then
            ln -s mainstay "$work/bin/${program##*/}"
        elif [ -f "$program" ]; then
            # shellcheck disable=SC2016 # The wrapper expands its own arguments.
            printf '#!/bin/sh\nexec qemu-aarch64-static -L %q -0 "$0" %q "$@"\n' "$work/root" "$program" \
                >"$work/bin/${program##*/}"
            chmod +x "$work/bin/${program##*/}"
        fi
    done
}

# Usage: judge FOLDER NAME   Prints the checker's verdicts for the programs in that folder.
judge() {
    case $2 in
    scheduler) python3 "$cases/check_scheduler.py" --cmd "$1/crm_simulate" --timeout 600 --verbose ;;
    tools) python3 "$cases/check_cli.py" --path "$1" --timeout 300 --verbose ;;
    esac | sed -E '/^time /d; s/[0-9.]+ ?(s|ms|seconds)\b//g' | sort || true
}

compare_cases() {
    local name
    for name in scheduler tools; do
        judge "$native" $name >"$work/$name.x86_64"
        judge "$work/bin" $name >"$work/$name.aarch64"
        grep -i 'passed' "$work/$name.aarch64"
        diff "$work/$name.x86_64" "$work/$name.aarch64"
        echo "The cases of the $name have the same results on both architectures."
    done
}

# Usage: await NODE SCRIPT
await() {
    "$lab" exec "$1" timeout 180 sh -c "until { $2; } >/dev/null 2>&1; do sleep 1; done" && return
    echo "arm64.sh: this never held on $1: $2" >&2
    "$lab" exec "$1" tail -n 30 /var/log/mainstay/ring.log /var/log/mainstay/manager.log >&2
    return 1
}

# Usage: fail_over FROM TO
fail_over() {
    await "$2" "crm_mon -1 | grep 'Online: . n1 n2 n3'"
    await "$1" 'ip -o address | grep 10.77.0.100/'
    "$lab" poweroff "$1"
    await "$2" 'ip -o address | grep 10.77.0.100/'
    "$lab" events | grep "fence reboot $1"
    echo "The address has moved from $1 to $2."
}

# n2 is the arm64 node. n3 only gives its vote.
play_cluster() {
    trap '"$lab" down' EXIT
    "$lab" up 3
    "$lab" exec n1,n3 "$checkout/lab/labkit/host.sh" install-programs "$native" 5000 3
    "$lab" exec n2 "$checkout/lab/labkit/host.sh" install-programs "$work/bin" 5000 3
    # The lab leaves commands in a folder outside the host's root. Under qemu's own root, glibc cannot name that folder.
    "$lab" exec all sh -c 'cd / && /etc/lab/boot start'
    await n1 "crm_mon -1 | grep 'Online: . n1 n2 n3'"
    "$lab" exec n2 pgrep -af 'qemu-aarch64.*mainstay-(ring|manager)'
    "$lab" exec n1 mainstay apply - <<'END'
primitive power stonith:fence_lab
primitive vip ocf:heartbeat:IPaddr2 params ip=10.77.0.100 meta resource-stickiness=100 op monitor interval=10s
location first vip 10: n1
location never vip -inf: n3
END
    fail_over n1 n2
    fail_over n2 n1
}

bash "$checkout/eng/native.sh"
bash "$checkout/eng/native.sh" --arch aarch64
fetch_libraries
write_wrappers
[ $# -gt 0 ] || set -- cases cluster
for part in "$@"; do
    case $part in
    cases) compare_cases ;;
    cluster) play_cluster ;;
    *) sed -n '5s/^# //p' "$0" >&2; exit 64 ;;
    esac
done
