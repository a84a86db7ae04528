# The benchmarks of eng/acceptance.sh. docs/internals/benchmarks.md has their methods, and shows what they publish.
# shellcheck shell=bash disable=SC2154 # eng/acceptance.sh and common.sh set the variables.

# This is release 0.3.0.
compared_release=8adc3c2

# Usage: benchmark SCRIPT [OPTION...]
# Only Debian's Python finds the modules of Debian's packages.
benchmark() { /usr/bin/python3 "$root/bench/$1" "${@:2}"; }

publish_figures() { python3 "$evidence" publish figures; }

# Usage: publish_versions PACKAGE...
publish_versions() {
    local versions
    versions=$(dpkg-query --show --showformat '${Package} ${Version}, ' "$@") || return 1
    echo "The run used Debian's ${versions%, }." | publish_figures
}

publish_table_of() { grep '^|' "$1" | publish_figures; }

# Usage: bench_scale DEB
bench_scale() { benchmark cluster/scale.py --lab "$LAB_DIR" --package "$1" --hosts 16 --resources 500 --repeat 5; }

bench_ring() {
    local earlier_programs=$results/bench-ring-earlier
    need_programs && need_earlier_package "$compared_release" || return 1
    unpack_programs "$earlier_package" "$earlier_programs" || return 1
    benchmark ring/ring.py --earlier "$earlier_programs" --transports knet-crypto,udpu --nodes 3 \
        --sizes 64,1000,100000 --repeat 5 --idle-after 5 --idle-seconds 6
}

# A native binary has no entry for a single layer, so this part compiles the ring's libraries from the checkout.
bench_codecs() {
    local reports=$results/bench-codecs report
    rm -rf "$reports"
    locked dotnet build -c Release "$root/bench/codecs" -v quiet || return 1
    dotnet run -c Release --no-build --project "$root/bench/codecs" -- --filter '*' --artifacts "$reports" \
        --warmupCount 3 --iterationCount 5 --iterationTime 100 || return 1
    for report in "$reports"/results/*-report-github.md; do
        # BenchmarkDotNet ends with 0 even if a case has failed.
        if grep -w NA "$report"; then
            echo "$report: these cases have no result; their errors are above" >&2
            return 1
        fi
        publish_table_of "$report" || return 1
    done
    python3 "$evidence" count 5 'timings of each case'
}

# Usage: bench_web speed | bench_web memory MINUTES
bench_web() {
    local output=$results/bench-web-$1.txt
    need_programs && need_debian chromium || return 1
    locked dotnet build "$root/bench/web" -v quiet || return 1
    dotnet run --no-build --project "$root/bench/web" -- "$programs" "$@" | tee "$output" || return 1
    publish_table_of "$output"
}

# Usage: play_worst_cases STACK SCENARIO_FILE...
play_worst_cases() {
    local stack=$1 file name failed=0 plain=() with_systemd=()
    for file in "${@:2}"; do
        name=$(basename "$file" .txt)
        if grep -qx 'needs systemd' "$file"; then with_systemd+=(--only "$name"); else plain+=(--only "$name"); fi
    done
    local run=(env "LAB_DIR=$LAB_DIR-$stack" "JUDGE_WORK=$results/bench-worst-cases-$stack"
        "$root/lab/live/run_live.py" --stack "$stack" --bin "$programs" --verbose)
    "${run[@]}" "${plain[@]}" || failed=1
    "${run[@]}" "${with_systemd[@]}" --init systemd || failed=1
    return "$failed"
}

# The scenarios mostly wait for timers, so both stacks play at the same time.
bench_worst_cases() {
    local files peer failed=0
    mapfile -t files < <(grep -lE '^on (corosync|mainstay) ' "$root"/lab/live/scenarios/haste-*.txt)
    (play_worst_cases corosync "${files[@]}" | sed --unbuffered 's/^/Pacemaker: /') &
    peer=$!
    play_worst_cases mainstay "${files[@]}" | sed --unbuffered 's/^/Mainstay: /' || failed=1
    wait "$peer" || failed=1
    [ "$failed" = 0 ] || return 1
    echo "Each stack has played these ${#files[@]} scenarios once, and has passed its checks." | publish_figures &&
        python3 "$evidence" count "${#files[@]}" 'scenarios on both stacks'
}

run_benchmarks() {
    local -x LAB_DIR=$labs/$1
    mkdir -p "$labs" && need_package || return 1
    case $1 in
    bench-failover)
        benchmark failover/failover.py --repeat 5 && publish_versions corosync pacemaker ;;
    bench-self-fencing)
        # The options are what 'cluster create --arbiter' sets.
        benchmark cluster/self_fencing.py --labs "$LAB_DIR" --repeat 5 \
            --device-timeout 7500 --device-sync-timeout 22500 && publish_versions corosync pacemaker ;;
    bench-address)
        need_debian keepalived && benchmark cluster/address_race.py --lab "$LAB_DIR" --repeat 5 &&
            publish_versions corosync pacemaker keepalived ;;
    failover-soak)
        benchmark cluster/soak.py --labs "$LAB_DIR" --minutes 10 ;;
    bench-databases)
        need_databases debian mysql patroni && benchmark databases/compare.py --package "$MAINSTAY_PACKAGE" --repeat 3 &&
            publish_versions patroni postgresql mariadb-server ;;
    bench-volumes)
        need_package && PACKAGE=$MAINSTAY_PACKAGE "$root/bench/volumes/compare.sh" | tee "$results/$1.txt" &&
            publish_table_of "$results/$1.txt" ;;
    bench-moving-data)
        need_programs && "$root/bench/volumes/moving.sh" "$programs/mainstay-volume" | tee "$results/$1.txt" &&
            publish_table_of "$results/$1.txt" ;;
    bench-scale)
        bench_scale "$MAINSTAY_PACKAGE" ;;
    bench-scale-earlier)
        need_earlier_package "$compared_release" && bench_scale "$earlier_package" ;;
    bench-remote)
        benchmark cluster/remote_scale.py --lab "$LAB_DIR" --remotes 50 && publish_versions corosync pacemaker ;;
    bench-footprint)
        # The samples together must span one cluster-recheck-interval, whose plan adds to the flight recording.
        benchmark cluster/footprint.py --labs "$LAB_DIR" --repeat 5 --idle 180 && publish_versions corosync pacemaker pcs ;;
    bench-ring)
        bench_ring && publish_versions corosync ;;
    bench-accelerated)
        need_programs && benchmark accelerated/accelerated.py --delays 0,1000 --seconds 1 --repeat 5 ;;
    bench-codecs)
        bench_codecs ;;
    bench-stall)
        need_programs && benchmark stall/stall.py --minutes 2 --share 0.25 ;;
    bench-reform)
        need_programs && benchmark reform/reform.py --nodes 3,8 --faults poweroff --repeat 5 && publish_versions corosync ;;
    bench-arbiter)
        need_programs && need_debian python3-cryptography && benchmark arbiter/arbiter.py --clusters 200 &&
            publish_versions corosync-qnetd ;;
    bench-api)
        need_earlier_package "$compared_release" &&
            benchmark api/api.py --package "$MAINSTAY_PACKAGE" --earlier "$earlier_package" --repeat 5 ;;
    bench-scale-files)
        need_debian rsync && benchmark cluster/files.py --package "$MAINSTAY_PACKAGE" --repeat 5 && publish_versions rsync ;;
    bench-web-speed)
        bench_web speed && python3 "$evidence" count 5 'visits of each page' ;;
    bench-web-memory)
        bench_web memory 2 && python3 "$evidence" count 2 'minutes with three browsers' ;;
    bench-scheduler)
        need_programs &&
            benchmark scheduler/scheduler.py --kinds plain --sizes 3x10,32x500,32x1000,100x5000 --limit 10 --repeat 5 &&
            publish_versions pacemaker ;;
    bench-worst-cases)
        need_programs && bench_worst_cases && publish_versions corosync pacemaker ;;
    *)
        echo "eng/acceptance.sh: no benchmark is named '$1'; --list prints the names" >&2
        return 64 ;;
    esac
}
