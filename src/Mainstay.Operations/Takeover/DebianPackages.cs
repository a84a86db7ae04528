using static Mainstay.Operations.ShellScript;

namespace Mainstay.Operations.Takeover;

/// <summary>All that a takeover knows about apt and dpkg.</summary>
internal sealed class DebianPackages(NodeShell shell, byte[] package, bool hasQuorumDevice) : IStackPackages
{
    /// <summary>
    /// Prints the installed packages of Pacemaker that no source delivers. It asks for a version of the sources,
    /// because those may no longer have the installed one. Only a download shows that the lists are still right.
    /// </summary>
    public const string ListUnoffered = $$"""
        cd "$scratch"
        wanted=
        versions=
        for name in {{Required}} {{Optional}}; do
            [ "$({{Status}} $name 2>/dev/null)" = installed ] || continue
            wanted="$wanted $name"
            version=$(apt-cache madison $name | awk '$NF == "Packages" && !found++ { print $3 }')
            [ -z "$version" ] || versions="$versions $name=$version"
        done
        [ -z "$versions" ] || {{WayBack.Limited}} apt-get --quiet download $versions >&2 || true
        offered=$(for file in *.deb; do
            if dpkg-deb --contents "$file" >/dev/null 2>&1; then dpkg-deb --field "$file" Package; fi
        done)
        {{WayBack.PrintMissing}}
        """;

    private const string KeptPackage = TakeoverFiles.Folder + "/mainstay.deb";
    private const string Required = "corosync pacemaker pacemaker-cli-utils";
    private const string Optional = "corosync-qdevice pcs crmsh";
    private const string Status = "dpkg-query --show --showformat='${db:Status-Status}'";

    // The packages pacemaker and mainstay have the same two agents here. The others belong to a package that stays.
    private const string SharedAgents = "/usr/lib/ocf/resource.d/pacemaker";

    // Without its variable, needrestart would restart services that use an outdated library.
    private const string Unattended = "DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1";

    private const string Apt = Unattended + " apt-get --quiet --yes --no-install-recommends"
        + " -o APT::Get::AutomaticRemove=false -o APT::Get::Purge=false -o DPkg::Lock::Timeout=120"
        + " -o Dpkg::Options::=--force-confold -o Dpkg::Use-Pty=0";

    private const string Receive = $"""
        {PackageFile.MakeScratch}
        package=$scratch/mainstay.deb
        cat >"$package"
        [ -s "$package" ] || package={KeptPackage}
        if [ "$(dpkg-deb --field "$package" Package 2>/dev/null)" != mainstay ]; then
            echo "Mainstay's Debian package is needed: name its file with --package" >&2
            exit 1
        fi
        """;

    // After an upgrade, a reversal with the package of the first takeover would install an earlier release.
    private const string DropOutdatedPackage = $$"""
        version=$(dpkg-query --show --showformat='${Version}' mainstay 2>/dev/null || true)
        kept_version=$(dpkg-deb --field {{KeptPackage}} Version 2>/dev/null || true)
        [ -z "$version" ] || [ "$version" = "$kept_version" ] || rm -f {{KeptPackage}}
        """;

    private const string IsKeptPackageCurrent = $$"""
        [ "$(dpkg-query --show --showformat='${Version}' mainstay)" = "$(dpkg-deb --field {{KeptPackage}} Version)" ]
        """;

    public static string CommandToKeep(string name) => $"apt-mark manual {name}";

    /// <inheritdoc/>
    public bool IsInstalled(string node, ClusterStack stack)
    {
        var names = stack == ClusterStack.Mainstay ? "mainstay" : PacemakerPackages();
        return shell.Holds(node, $"""( for name in {names}; do [ "$({Status} $name)" = installed ] || exit; done )""");
    }

    /// <inheritdoc/>
    public string AskUnpacked(string node, string script) => shell.Ask(node, $"""
        {Receive}
        dpkg-deb --extract "$package" "$scratch"
        cd "$scratch/usr/lib/mainstay"
        {script}
        """, package);

    /// <inheritdoc/>
    public string? OwnerOf(string node, string file)
    {
        var lines = shell.Ask(node, $"dpkg-query --search {Quote(file)} 2>/dev/null | grep -v diversion || true");
        return lines.Length == 0 ? null : lines.Split(':', ',')[0];
    }

    /// <inheritdoc/>
    public PackagePlan Plan(string node, ClusterStack target)
    {
        var isForward = target == ClusterStack.Mainstay;
        var install = $"{Apt} --simulate install {Operands(target, "\"$package\"")}";
        var lines = shell.Ask(node, $"""
            {(isForward ? Receive : "")}
            {install} 2>&1 || echo 'E: apt-get has failed'
            {install} --auto-remove 2>&1 | sed -n 's/^Remv /Orphan /p'
            apt-mark showhold | sed 's/^/Held /'
            """, isForward ? package : null).Split('\n');
        var rows = lines.Select(line => line.Split(' ')).ToLookup(words => words[0], StringComparer.Ordinal);
        var removed = rows["Remv"].Select(words => words[1]).ToList();
        var stack = (isForward ? $"{Required} {Optional}" : "mainstay").Split(' ');
        var refusals = rows["E:"].Concat(rows["Held"].Where(words => removed.Contains(words[1]))).ToList();
        return new PackagePlan(
            Replaced: [.. removed.Intersect(stack, StringComparer.Ordinal)],
            Removed: [.. removed.Except(stack, StringComparer.Ordinal)],
            Upgraded: [.. rows["Inst"].Where(words => words[2].StartsWith('[')).Select(words => words[1])],
            Orphaned: [.. rows["Orphan"].Select(words => words[1])])
        {
            Refusal = refusals.Count == 0 ? null : string.Join(' ', refusals[0]),
            Corosync = CorosyncVersion.In(rows["Inst"].FirstOrDefault(words => words[1] == "corosync")?[2]),
            Brought = [$"{SharedAgents}/remote", $"{SharedAgents}/controld"],
        };
    }

    /// <inheritdoc/>
    public string[] FindUnavailable(string node, ClusterStack target)
    {
        if (target == ClusterStack.Mainstay)
        {
            var names = shell.Ask(node, $"{PackageFile.MakeScratch}\n{ListUnoffered}");
            return names.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        }

        return package.Length > 0 || shell.Holds(node, IsKeptPackageCurrent) ? [] : ["mainstay"];
    }

    /// <inheritdoc/>
    public void Fetch(string node, ClusterStack target)
    {
        var isForward = target == ClusterStack.Mainstay;
        var findPrograms = isForward
            ? $"""
                {Receive}
                [ "$package" = {KeptPackage} ] || mv "$package" {KeptPackage}
                dpkg-deb --extract {KeptPackage} "$scratch"
                programs=$scratch/usr/lib/mainstay
                """
            : $"{DropOutdatedPackage}\nprograms=/usr/lib/mainstay";
        shell.Change(node, $$"""
            {{findPrograms}}
            {{PackageFile.KeepPrograms}}
            {{Apt}} --download-only install {{Operands(target, KeptPackage)}}
            {{PackageFile.Flush}}
            """, isForward ? package : []);
    }

    /// <summary>
    /// Installs a stack. It first finishes what a power cut has interrupted. Such a cut can leave agents without the
    /// packages that they depend on, and apt then removes the rest of the old stack only with --fix-broken.
    /// </summary>
    public void Install(string node, ClusterStack target) => shell.Change(node, $"""
        {Unattended} dpkg --force-confold --configure --pending || true
        {Apt} --fix-broken install {Operands(target, KeptPackage)}
        """);

    // Mainstay provides Pacemaker's names, so apt has to be told that it goes.
    private string Operands(ClusterStack target, string file) => target == ClusterStack.Mainstay
        ? file
        : $"{PacemakerPackages()} $({Status} mainstay 2>/dev/null | grep -qvE 'not-|config-files' && echo mainstay-)";

    // dpkg remembers a removed package by its configuration files, so the tools that a node once had come back.
    private string PacemakerPackages() =>
        $"{Required} {(hasQuorumDevice ? "corosync-qdevice" : "")} $(for tool in {Optional}; do "
        + $"if {Status} $tool 2>/dev/null | grep -qv not-installed; then echo $tool; fi; done)";
}
