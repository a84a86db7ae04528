using static Mainstay.Operations.ShellScript;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// All that a takeover knows about RPM. It changes the packages with rpm itself, which is the same on all
/// distributions. dnf or zypper only downloads Pacemaker's packages for the way back.
/// </summary>
internal sealed class RpmPackages(NodeShell shell, byte[] package, bool hasQuorumDevice) : IStackPackages
{
    private const string KeptPackage = TakeoverFiles.Folder + "/mainstay.rpm";
    private const string Downloads = TakeoverFiles.Folder + "/rpms";
    private const string ReplacedList = TakeoverFiles.Folder + "/replaced-packages";
    private const string PacemakerStack = "corosync corosync-qdevice pacemaker pacemaker-cli pcs crmsh crmsh-scripts";

    /// <summary>A condition that holds on a node whose cluster stack is, or was, installed by rpm.</summary>
    public const string IsUsed = $"[ -e {KeptPackage} ] || "
        + "{ [ -d /var/lib/rpm -o -d /usr/lib/sysimage/rpm ] && rpm --query --whatprovides pacemaker; }";

    /// <summary>Prints the installed packages of Pacemaker that no repository offers now.</summary>
    public const string ListUnoffered = $$"""
        {{Functions}}
        wanted=$(installed {{PacemakerStack}})
        if command -v dnf >/dev/null; then
            offered=$({{WayBack.Limited}} dnf --quiet --refresh repoquery --queryformat '%{name}\n' $wanted || true)
        else
            {{WayBack.Limited}} zypper --quiet --non-interactive --pkg-cache-dir "$scratch" download $wanted >&2 || true
            offered=$(find "$scratch" -name '*.rpm' -exec rpm --query --package --queryformat '%{NAME}\n' {} + || true)
        fi
        {{WayBack.PrintMissing}}
        """;

    private const string Functions = """
        installed() { for name in "$@"; do if rpm --quiet --query "$name"; then echo "$name"; fi; done; }
        unpack() {
            if command -v cpio >/dev/null; then
                rpm2cpio "$1" | (cd "$scratch" && cpio --extract --make-directories --quiet)
            else
                rpm2archive - <"$1" | tar --extract --gzip --directory "$scratch"
            fi
        }
        """;

    private const string Receive = $"""
        {Functions}
        {PackageFile.MakeScratch}
        package=$scratch/mainstay.rpm
        cat >"$package"
        [ -s "$package" ] || package={KeptPackage}
        if ! rpm --query --package --provides "$package" 2>/dev/null | grep -q '^mainstay = '; then
            echo "Mainstay's RPM is needed: name its file with --package" >&2
            exit 1
        fi
        """;

    // After an upgrade, a reversal with the package of the first takeover would install an earlier release.
    private const string DropOutdatedPackage = $"""
        if version=$(rpm --query mainstay); then
            [ "$version" = "$(rpm --query --package {KeptPackage} 2>/dev/null)" ] || rm -f {KeptPackage}
        fi
        """;

    private const string IsKeptPackageCurrent = $"""
        [ "$(rpm --query mainstay)" = "$(rpm --query --package {KeptPackage})" ]
        """;

    /// <inheritdoc/>
    public bool IsInstalled(string node, ClusterStack stack)
    {
        var (wanted, unwanted) = stack == ClusterStack.Mainstay
            ? ("mainstay", PacemakerStack)
            : ("corosync pacemaker", "mainstay");
        return shell.Holds(node, $"{Functions}\nrpm --query {wanted} && [ -z \"$(installed {unwanted})\" ]");
    }

    /// <inheritdoc/>
    public string AskUnpacked(string node, string script) => shell.Ask(node, $"""
        {Receive}
        unpack "$package"
        cd "$scratch/usr/lib/mainstay"
        {script}
        """, package);

    /// <inheritdoc/>
    public string? OwnerOf(string node, string file)
    {
        var name = shell.Ask(node, $$"""
            if names=$(rpm --query --queryformat '%{NAME}\n' --file {{Quote(file)}}); then echo "$names"; fi
            """);
        return name.Length == 0 ? null : name.Split('\n')[0];
    }

    /// <inheritdoc/>
    public PackagePlan Plan(string node, ClusterStack target)
    {
        var isForward = target == ClusterStack.Mainstay;
        var findPackages = isForward
            ? $"""
                {Receive}
                incoming=("$package")
                """
            : $"""
                {Functions}
                {PackageFile.MakeScratch}
                {Download("$scratch")}
                """;
        var report = shell.Ask(node, $$"""
            {{findPackages}}
            outgoing=$(installed {{Outgoing(target)}})
            for name in $outgoing; do echo "Outgoing $name"; done
            rpm --query --provides $outgoing | sed 's/^/Withdrawn /'
            names=$(rpm --query --package --queryformat '%{NAME}\n' "${incoming[@]}")
            for name in $(installed $names); do echo "Upgraded $name"; done
            rpm --query --package --provides "${incoming[@]}" | sed 's/^/Provided /'
            rpm --query --package --list "${incoming[@]}" | sed 's/^/File /'
            rpm --upgrade --test "${incoming[@]}" 2>&1 | sed 's/^\s*/Install /'
            rpm --upgrade --test --nodeps "${incoming[@]}" 2>&1 | sed 's/^\s*/Files /'
            rpm --erase --test $outgoing 2>&1 | sed 's/^\s*/Erase /'
            """, isForward ? package : null);
        return RpmReport.ToPlan(report);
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
                unpack {KeptPackage}
                programs=$scratch/usr/lib/mainstay
                rpm --quiet --query mainstay || installed {PacemakerStack} >{ReplacedList}
                """
            : $"""
                {Functions}
                {DropOutdatedPackage}
                rm -rf {Downloads}
                mkdir {Downloads}
                {Download(Downloads)}
                programs=/usr/lib/mainstay
                """;
        shell.Change(
            node, $"{findPrograms}\n{PackageFile.KeepPrograms}\n{PackageFile.Flush}", isForward ? package : []);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// The new stack comes before the old one goes, so agents always find their tools. rpm cannot do both in one call,
    /// and would refuse the state between the two. <see cref="Plan"/> has checked the dependencies of the final state.
    /// </remarks>
    public void Install(string node, ClusterStack target)
    {
        var files = target == ClusterStack.Mainstay ? KeptPackage : $"$(find {Downloads} -name '*.rpm')";
        shell.Change(node, $"""
            {Functions}
            files="{files}"
            [ -z "$files" ] || rpm --upgrade --nodeps --replacefiles --replacepkgs $files
            outgoing=$(installed {Outgoing(target)})
            [ -z "$outgoing" ] || rpm --erase --nodeps --allmatches $outgoing
            systemctl daemon-reload
            """);
    }

    private static string Outgoing(ClusterStack target) =>
        target == ClusterStack.Mainstay ? PacemakerStack : "mainstay";

    // Downloads those packages of Pacemaker that are missing, with their dependencies, and lists them in $incoming.
    // Mainstay's package forbids both tools to plan its removal, so each call lifts that protection for itself.
    private string Download(string folder) => $$"""
        if [ -s {{ReplacedList}} ]; then
            wanted=$(cat {{ReplacedList}})
        elif command -v dnf >/dev/null; then
            wanted='corosync pacemaker pacemaker-cli pcs'
        else
            wanted='corosync pacemaker pacemaker-cli crmsh'
        fi
        wanted="$wanted {{(hasQuorumDevice ? "corosync-qdevice" : "")}}"
        if command -v dnf >/dev/null; then
            dnf --quiet --assumeyes --allowerasing --setopt=protected_packages= --setopt=install_weak_deps=false \
                --downloadonly --destdir "{{folder}}" install $wanted >&2
        else
            {
                cat /etc/zypp/zypp.conf 2>/dev/null || true
                printf '\n[main]\nsolver.checkSystemFileDir = %s\n' "{{folder}}/no-checks"
            } >"{{folder}}/zypp.conf"
            ZYPP_CONF="{{folder}}/zypp.conf" zypper --quiet --non-interactive --pkg-cache-dir "{{folder}}" \
                install --download-only --force-resolution --no-recommends --name $wanted >&2
        fi
        mapfile -t incoming < <(find "{{folder}}" -name '*.rpm')
        """;
}
