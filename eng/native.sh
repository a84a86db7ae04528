#!/usr/bin/env bash
# Compiles the programs to machine code, as packages have them: tools start in a fraction of the time, which agents feel that call
# ten of them, and daemons need a third of the memory. Takes minutes the first time, so ./mainstay does without.
# Usage: eng/native.sh [--arch x86_64|aarch64] [FOLDER]
# The default folder is artifacts/bin, or artifacts/bin-ARCH for another architecture than this machine's.
# The script needs the .NET SDK, gcc or clang, and zlib's headers. Another architecture needs ARCH-linux-gnu-gcc.
# eng/sysroot.sh decides which glibc the programs need.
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
projects=(Cli Web Manager Node Databases Simulator Qdevice Remote Ring)
options=(-c Release -r "$rid" -v quiet -nologo --self-contained
    -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false -p:GenerateDocumentationFile=false -p:RestoreLockedMode=false)

# The compilers run briefly and allocate much. On a small machine, the runtime's tuning and its server collector only cost time.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_gcServer=0 DOTNET_GCgen0size=0x10000000

# Usage: native build|publish PROJECT [OPTION...]
native() {
    local verb=$1 project=$2 fixed=() aim=Speed
    shift 2
    # Half of a tool's time went into placing its type tables. At a fixed address the linker does that; daemons keep a random one.
    [ "$project" != Cli ] || fixed=(-p:IlcDehydrate=false -p:PositionIndependentExecutable=false)
    # All pages of the web interface's program end up in memory, and it spends its time waiting for the API.
    [ "$project" != Web ] || aim=Size
    # The node agent runs on every node, and is idle nearly all the time.
    [ "$project" != Node ] || aim=Size
    # The remote daemon runs in small guests and containers, and waits for agents.
    [ "$project" != Remote ] || aim=Size
    # A keeper runs beside each database server, and waits for it.
    [ "$project" != Databases ] || aim=Size
    dotnet "$verb" "$tree/src/Mainstay.$project" "${options[@]}" "${fixed[@]}" "$@" \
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
    {
        find "$tree/artifacts/build/bin/$project/release_$rid" -maxdepth 1 -name '*.dll' -print0
        find "src/$project" src/Mainstay.Platform/*.{c,targets} Directory.* eng/native.sh -type f -print0
    } | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

publish_program() {
    if [ "$1" = Web ]; then
        rm -rf "$tree/out/web"
        # With --no-build, the SDK would compile the project again and leave out its translations.
        native publish Web --no-restore -p:BuildProjectReferences=false -o "$tree/out/web"
    else
        native publish "$1" --no-build -o "$tree/out"
    fi
}

# Each lane takes the next program that no other lane has claimed.
publish_changed() {
    local project digest stamp
    for project in "${projects[@]}"; do
        mkdir "$tree/claims/$project" 2>/dev/null || continue
        digest=$(digest_of "$project")
        stamp=$tree/$project.digest
        [ "$digest" != "$(cat "$stamp" 2>/dev/null)" ] || continue
        echo "Compiling Mainstay.$project to a native binary" >&2
        rm -f "$stamp"
        publish_program "$project" || return 1
        echo "$digest" >"$stamp"
    done
}

# The stamp names the sysroot, because the build would not notice another one and would keep the old programs.
if [ -e "$tree/built" ] && [ "$(cat "$tree/built")" != "$sysroot" ]; then rm -rf "$tree"; fi

if [ ! -e "$tree/built" ] || [ -n "$(find "${sources[@]}" -newer "$tree/built" -print -quit)" ]; then
    rm -rf "$tree/src" "$tree/claims"
    mkdir -p "$tree/claims"
    echo "$sysroot" >"$tree/begun"
    write_linker
    cp -a --parents "${sources[@]}" "$tree/"

    # The projects share their libraries, so they are built one after the other. Compiling a program to machine code leaves
    # a processor idle for much of its time, so that step runs in two lanes.
    for project in "${projects[@]}"; do quietly native build "$project"; done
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
for program in mainstay mainstay-{ring,manager,remote,node,qdevice,qnetd,database,sim}; do
    # In one step: somebody may be running the old one.
    cp "$tree/out/${program/qnetd/qdevice}" "$folder/.$program.new"
    mv "$folder/.$program.new" "$folder/$program"
done
rm -rf "$folder/web"
mkdir "$folder/web"
cp -r "$tree/out/web/mainstay-web" "$tree/out/web/wwwroot" "$folder/web/"
[ "$folder" != "$PWD/artifacts/bin" ] || touch "$folder/.native" "$folder/.built"
