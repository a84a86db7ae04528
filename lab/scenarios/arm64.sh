#!/usr/bin/env bash
# Runs the arm64 programs under qemu-user. It needs root and qemu-user-static.
# Usage: lab/scenarios/arm64.sh CHECK ARM64 X86_64   the last two are folders of programs, like artifacts/bin
#        lab/scenarios/arm64.sh --prepare            only fetches the libraries, which are kept in artifacts/arm64
# The checks:
#   programs   Every program starts, and the web interface serves a page of a running cluster.
#   cases      The recorded cases of the scheduler and the tools must have the same results as on x86-64.
#   cluster    An address fails over from an x86-64 node to an arm64 node, and back.
set -eu -o pipefail
checkout=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
cases=${MAINSTAY_SHARED:-$checkout/../shared}/cases
libraries=$checkout/artifacts/arm64
evidence=$checkout/lab/labkit/evidence.py
lab=$checkout/lab/lab
export LAB_DIR=${LAB_DIR:-/srv/lab-arm64-$$}

# The programs load OpenSSL and zlib by name, so Debian's arm64 libraries are unpacked into a folder.
fetch_libraries() {
    [ ! -e "$libraries/root/complete" ] || return 0
    local package apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root
        -o Dir::State::Lists="$libraries/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$libraries/cache")
    mkdir -p "$libraries"/{lists/partial,cache/archives/partial,root}
    "${apt[@]}" update || true
    (cd "$libraries/cache" && "${apt[@]}" download libc6 libgcc-s1 libssl3 zlib1g)
    for package in "$libraries"/cache/*.deb; do dpkg-deb --extract "$package" "$libraries/root"; done
    # qemu would show the programs these folders instead of the host's.
    rm -rf "${libraries:?}"/root/{etc,usr/share}
    touch "$libraries/root/complete"
}

is_binary() { [ -f "$1" ] && [ ! -L "$1" ] && cmp --silent --bytes=4 "$1" <(printf '\177ELF'); }

# Usage: wrap FILE   Replaces a binary by a script that starts it under qemu, so the machine needs no binfmt_misc.
# A program looks for the others beside itself. Each binary therefore moves into a folder with links to their scripts.
wrap() {
    local name=${1##*/}
    local home=$work/binaries/$name
    mkdir -p "$home"
    ln -s "${1%/*}"/* "$home"
    rm "$home/$name"
    mv "$1" "$home"
    # shellcheck disable=SC2016 # The wrapper expands its own arguments.
    printf '#!/bin/sh\nexec qemu-aarch64-static -L %q -0 "$0" %q "$@"\n' "$libraries/root" "$home/$name" >"$1"
    chmod +x "$1"
}

write_wrappers() {
    local file files
    cp -a "$1" "$work/bin"
    mapfile -t files < <(find "$work/bin" -type f -executable)
    for file in "${files[@]}"; do
        if is_binary "$file"; then wrap "$file"; fi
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
    local name passed
    for name in scheduler tools; do
        judge "$native" $name >"$work/$name.x86_64"
        judge "$work/bin" $name >"$work/$name.aarch64"
        diff "$work/$name.x86_64" "$work/$name.aarch64"

        # Two runs in which nothing works would be equal too.
        if ! grep -E '^[1-9][0-9]* passed, ' "$work/$name.aarch64" | tee "$work/total"; then
            echo "arm64.sh: no case of the $name has passed; check that $cases has the recordings" >&2
            return 1
        fi
        read -r passed _ <"$work/total"
        python3 "$evidence" count "$passed" 'recorded cases on arm64'
        echo "The cases of the $name have the same results on both architectures."
    done
}

# Usage: await NODE SCRIPT
await() {
    "$lab" exec "$1" timeout 180 sh -c "until { $2; } >/dev/null 2>&1; do sleep 1; done" && return
    echo "arm64.sh: this never held on $1: $2" >&2
    "$lab" exec "$1" sh -c 'tail -n 30 /var/log/mainstay/*.log' >&2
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
    python3 "$evidence" count 1 'failovers between architectures'
}

# n2 is the arm64 node. n3 only gives its vote.
play_cluster() {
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

# The page shows a resource, so its content has passed the ring, the manager, the node agent and the web interface.
serve_page() {
    local token
    "$lab" exec n1 sh -c 'cd / && /etc/lab/boot start'
    "$lab" exec n1 sh -c 'cd / && setsid --fork mainstay-node --foreground </dev/null >/var/log/mainstay/node.log 2>&1'
    await n1 "crm_mon -1 | grep 'Online: . n1' && test -S /run/mainstay/api.sock"
    "$lab" exec n1 mainstay apply - <<<'primitive emulated-power stonith:fence_lab'
    token=$("$lab" exec n1 mainstay api token create reader viewer)
    "$lab" exec n1 tee /run/cookie >/dev/null <<<"Cookie: __Host-mainstay=$token"
    await n1 "curl --noproxy '*' -skf -H @/run/cookie https://n1:2224/ui/ | grep emulated-power"
    await n1 "curl --noproxy '*' -skf https://n1:2224/ui/assets/site.css | cmp - $work/bin/web/wwwroot/assets/site.css"
    "$lab" exec n1 pgrep -af 'qemu-aarch64.*mainstay-web'
}

# Usage: expect_same_answer PROGRAM ARGUMENT...   The program must succeed, and print what its x86-64 build prints.
expect_same_answer() {
    "$lab" exec n1 "$native/$1" "${@:2}" >"$work/expected"
    "$lab" exec n1 timeout 180 "$work/bin/$1" "${@:2}" >"$work/answer"
    test -s "$work/answer"
    diff "$work/expected" "$work/answer"
}

start_programs() {
    local home name
    diff <(find "$native" -executable -printf '%P\n' | sort) <(find "$work/bin" -executable -printf '%P\n' | sort)
    "$lab" up 1
    "$lab" exec n1 "$checkout/lab/labkit/host.sh" install-programs "$work/bin" 5000 1
    for home in "$work"/binaries/*; do
        name=${home##*/}
        echo "-- $name"
        case $name in
        mainstay-web) serve_page ;;
        mainstay-database) expect_same_answer "$name" agent PostgreSQL meta-data ;;
        mainstay-volume) expect_same_answer "$name" agent Volume meta-data ;;
        mainstay-qdevice | mainstay-qnetd) expect_same_answer "$name" -h ;;
        mainstay-sim) "$lab" exec n1 timeout 180 "$work/bin/$name" quorum --seed=random --count=1 ;;
        *) expect_same_answer "$name" --version ;;
        esac
        python3 "$evidence" count 1 'arm64 programs'
    done
    echo "Every program has started, and the web interface has served a page."
}

clean_up() {
    "$lab" down
    rm -rf "$work"
}

case $#:${1:-} in
1:--prepare) fetch_libraries; exit ;;
3:programs) check=start_programs ;;
3:cases) check=compare_cases ;;
3:cluster) check=play_cluster ;;
*) sed -n '2,/^set /s/^# //p' "$0" >&2; exit 64 ;;
esac

emulated=$(realpath -e "$2")
native=$(realpath -e "$3")
fetch_libraries
work=$(mktemp -d "$libraries/run-XXXXXX")
trap clean_up EXIT
chmod 755 "$work"
write_wrappers "$emulated"
"$check"
