#!/usr/bin/env bash
# Compiles the programs to machine code, as packages have them: tools start in a fraction of the time, which agents feel that call
# ten of them, and daemons need a third of the memory. Takes minutes the first time, so ./mainstay does without.
# Usage: eng/native.sh [--arch x86_64|aarch64] [FOLDER]
# The default folder is artifacts/bin, or artifacts/bin-ARCH for another architecture than this machine's.
# The script needs the .NET SDK, gcc or clang, and zlib's headers. Another architecture needs ARCH-linux-gnu-gcc.
# eng/sysroot.sh decides which glibc the programs need.
#
# MAINSTAY_QUICK='Web Simulator' selects the quick mode for tests, in which the named programs stay assemblies that need .NET.
# That mode compiles no C#, but takes the assemblies of the last "dotnet build". It writes no debug symbols.
set -eu
arch=$(uname -m)
if [ "${1:-}" = --arch ] && [ $# -ge 2 ]; then
    arch=$2
    shift 2
fi
if [ $# -gt 1 ] || [[ ${1:-} = -* ]]; then
    sed -n '4s/^# //p' "$0" >&2
    exit 64
fi
folder=${1:+$(realpath -m "$1")}
cd "$(dirname "$(readlink -f "$0")")/.."
case $arch in
x86_64) rid=linux-x64 ;;
aarch64) rid=linux-arm64 ;;
*) echo "eng/native.sh: no native code for '$arch': name x86_64 or aarch64" >&2; exit 1 ;;
esac

if [ "$arch" = "$(uname -m)" ]; then
    suffix=
    compiler=$(command -v gcc || command -v clang) || { echo 'eng/native.sh: install gcc or clang' >&2; exit 1; }
    linking=()
else
    suffix=-$arch
    compiler=$(command -v "$arch-linux-gnu-gcc") || { echo "eng/native.sh: install $arch-linux-gnu-gcc" >&2; exit 1; }
    linking=(-p:ObjCopyName="$arch-linux-gnu-objcopy")
fi
sysroot=$(bash eng/sysroot.sh "$arch")
[ -n "$sysroot" ] || echo "eng/native.sh: without a sysroot, the programs need this machine's glibc or a newer one" >&2

# A copy, because a restore for native code rewrites the lock files.
tree=$PWD/artifacts/native$suffix
sources=(src eng/BannedSymbols.* global.json .editorconfig Directory.*)
# The largest programs come first, so that both lanes end at about the same time.
projects=(Cli Web Manager Node Databases Volumes Simulator Qdevice Remote Ring)
options=(-c Release -r "$rid" -v quiet -nologo
    -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false -p:GenerateDocumentationFile=false -p:RestoreLockedMode=false)

quick=${MAINSTAY_QUICK:-}
for project in $quick; do
    [[ $project != Web && $project != Simulator ]] || continue
    echo "eng/native.sh: MAINSTAY_QUICK names '$project', which cannot stay an assembly: name Web, Simulator or both" >&2
    exit 64
done
if [ -n "$quick" ]; then
    options+=(-p:CustomAfterMicrosoftCSharpTargets="$PWD/eng/ReuseAssemblies.targets" -p:ProduceReferenceAssembly=false
        -p:CompiledAssemblies="$PWD/artifacts/build/obj" -p:NativeDebugSymbols=false)
fi
if [ -n "$quick" ] && [ -n "$suffix" ]; then
    echo "eng/native.sh: MAINSTAY_QUICK works only for this machine's architecture: unset it" >&2
    exit 64
fi

# The compilers run briefly and allocate much. On a small machine, the runtime's tuning and its server collector only cost time.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_gcServer=0 DOTNET_GCgen0size=0x10000000

is_native() { [[ " $quick " != *" $1 "* ]]; }

# The simulator's assemblies run as "dotnet build" has left them. The web interface must still collect its files.
published=()
for project in "${projects[@]}"; do
    if is_native "$project" || [ "$project" = Web ]; then published+=("$project"); fi
done

# Usage: compile build|publish PROJECT [OPTION...]
compile() {
    local verb=$1 project=$2 fixed=() aim=Speed
    shift 2
    if ! is_native "$project"; then
        dotnet "$verb" "$tree/src/Mainstay.$project" "${options[@]}" --no-self-contained -p:PublishReadyToRun=false "$@"
        return
    fi
    # Half of a tool's time went into placing its type tables. At a fixed address the linker does that; daemons keep a random one.
    [ "$project" != Cli ] || fixed=(-p:IlcDehydrate=false -p:PositionIndependentExecutable=false)
    # All pages of the web interface's program end up in memory, and it spends its time waiting for the API.
    [ "$project" != Web ] || aim=Size
    # The node agent runs on every node, and is idle nearly all the time.
    [ "$project" != Node ] || aim=Size
    # The remote daemon runs in small guests and containers, and waits for agents.
    [ "$project" != Remote ] || aim=Size
    # A keeper runs beside each database server or volume, and waits for it.
    [[ $project != Databases && $project != Volumes ]] || aim=Size
    dotnet "$verb" "$tree/src/Mainstay.$project" "${options[@]}" --self-contained "${fixed[@]}" "$@" \
        -p:PublishAot=true -p:CppCompilerAndLinker="$tree/${compiler##*/}" "${linking[@]}" -p:OptimizationPreference="$aim"
}

# With --sysroot alone, Debian's gcc still links against its own glibc. A wrapper adds the other options.
# It also drops --target, which the SDK passes for another architecture and which only clang knows.
write_linker() {
    local command=("$compiler")
    if [ -n "$sysroot" ]; then
        command+=("--sysroot=$sysroot" "-B$sysroot/usr/lib64" "-L$sysroot/lib64" "-L$sysroot/usr/lib64")
    fi
    cat >"$tree/${compiler##*/}" <<END
#!/usr/bin/env bash
command=(${command[*]@Q})
for argument in "\$@"; do [[ \$argument = --target=* ]] || command+=("\$argument"); done
exec "\${command[@]}"
END
    chmod +x "$tree/${compiler##*/}"
}

# A build prints a summary even when all is well.
quietly() {
    "$@" >"$tree/build.log" 2>&1 || { cat "$tree/build.log" >&2; return 1; }
}

# Builds are deterministic, so a program with the same assemblies, files and settings gives the same native binary.
digest_of() {
    local project=Mainstay.$1
    is_native "$1" || echo assemblies
    {
        find "$tree/artifacts/build/bin/$project/release_$rid" -maxdepth 1 -name '*.dll' -print0
        find "src/$project" src/Mainstay.Platform/*.{c,targets} Directory.* eng/native.sh -type f -print0
    } | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

publish_program() {
    if [ "$1" = Web ]; then
        rm -rf "$tree/out/web"
        # With --no-build, the SDK would compile the project again and leave out its translations.
        compile publish Web --no-restore -p:BuildProjectReferences=false -o "$tree/out/web"
    else
        compile publish "$1" --no-build -o "$tree/out"
    fi
}

# Each lane takes the next program that no other lane has claimed.
publish_changed() {
    local project digest stamp
    for project in "${published[@]}"; do
        mkdir "$tree/claims/$project" 2>/dev/null || continue
        digest=$(digest_of "$project")
        stamp=$tree/$project.digest
        [ "$digest" != "$(cat "$stamp" 2>/dev/null)" ] || continue
        if is_native "$project"; then echo "Compiling Mainstay.$project to a native binary" >&2; fi
        rm -f "$stamp"
        publish_program "$project" || return 1
        echo "$digest" >"$stamp"
    done
}

# The stamp names the sysroot, because the build would not notice another one and would keep the old programs.
if [ -e "$tree/built" ] && [ "$(cat "$tree/built")" != "$sysroot" ]; then rm -rf "$tree"; fi

# The build would also take the copies of the quick mode for its own results, and the other way round.
last_quick=$(cat "$tree/quick" 2>/dev/null || true)
if [ "${last_quick:+quick}" != "${quick:+quick}" ]; then rm -rf "$tree"; fi

is_current() {
    local inputs=("${sources[@]}")
    [ -z "$quick" ] || inputs+=(artifacts/build/obj/Mainstay.*/debug/[Mm]ainstay*.dll)
    [ -e "$tree/built" ] && [ "$last_quick" = "$quick" ] && [ -z "$(find "${inputs[@]}" -newer "$tree/built" -print -quit)" ]
}

if ! is_current; then
    rm -rf "$tree/src" "$tree/claims"
    mkdir -p "$tree/claims" "$tree/out"
    # After an interruption, the stamp must not vouch for another choice of programs.
    [ ! -e "$tree/built" ] || touch --date=@0 "$tree/built"
    echo "$quick" >"$tree/quick"
    echo "$sysroot" >"$tree/begun"
    write_linker
    cp -a --parents "${sources[@]}" "$tree/"

    # The projects share their libraries, so they are built one after the other. Compiling a program to machine code leaves
    # a processor idle for much of its time, so that step runs in two lanes.
    for project in "${published[@]}"; do quietly compile build "$project"; done
    publish_changed &
    first_lane=$!
    publish_changed &
    second_lane=$!
    failed=0
    wait "$first_lane" || failed=1
    wait "$second_lane" || failed=1
    [ "$failed" = 0 ] || exit 1

    mv "$tree/begun" "$tree/built"
fi

if [ -z "$folder" ]; then
    folder=$PWD/artifacts/bin$suffix
    mkdir -p "$folder"
    while read -r tool; do
        [ -z "$tool" ] || ln -sfn mainstay "$folder/$tool"
    done <src/Mainstay.Cli/native-tools.txt
fi
mkdir -p "$folder"
programs=(mainstay mainstay-{ring,manager,remote,node,qdevice,qnetd,database,volume})
rm -rf "$folder/sim"
if is_native Simulator; then
    programs+=(mainstay-sim)
else
    # The Debian package deletes assemblies that lie beside the programs, because those are left from an old release.
    install -D -m 644 -t "$folder/sim" artifacts/build/bin/Mainstay.Simulator/debug/*.{dll,json}
    install -t "$folder/sim" artifacts/build/bin/Mainstay.Simulator/debug/mainstay-sim
    ln -sfn sim/mainstay-sim "$folder/mainstay-sim"
fi
for program in "${programs[@]}"; do
    # In one step: somebody may be running the old one.
    cp "$tree/out/${program/qnetd/qdevice}" "$folder/.$program.new"
    mv "$folder/.$program.new" "$folder/$program"
done
rm -rf "$folder/web"
mkdir "$folder/web"
cp -r "$tree/out/web/mainstay-web" "$tree/out/web/wwwroot" "$folder/web/"
is_native Web || install -m 644 -t "$folder/web" "$tree"/out/web/*.{dll,json}
# rpmlint refuses large duplicates.
for assembly in "$folder"/web/Mainstay.*.dll; do
    name=${assembly##*/}
    if [ -e "$folder/sim/$name" ]; then ln -sfn "../web/$name" "$folder/sim/$name"; fi
done
[ "$folder" != "$PWD/artifacts/bin" ] || touch "$folder/.native" "$folder/.built"
