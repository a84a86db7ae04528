using System.Text;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Backups;

/// <summary>Puts an image on this host. Each step can be repeated, and keeps a copy of what it replaces.</summary>
internal sealed class HostRestore(LocalHost host, TimeProvider clock)
{
    private const UnixFileMode PrivateFolder = HostFile.Private | UnixFileMode.UserExecute;
    private const UnixFileMode OpenFolder =
        HostFile.Open | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private readonly HostPaths _paths = host.Paths;
    private readonly string _kept =
        Path.Combine(host.Paths.StateDir, $"replaced-{clock.GetLocalNow():yyyyMMdd-HHmmss.fff}");

    /// <summary>The packages that the image needs and this host lacks.</summary>
    public List<string> MissingPackages(HostImage image)
    {
        RequireSameLayout(image);
        var missing = image.Packaged.Where(file => !File.Exists(file.Key))
            .Select(file => $"{file.Value} ({file.Key})")
            .ToList();
        if (image.Enabled.Contains(host.Sbd.Name, StringComparer.Ordinal) && !host.Sbd.IsInstalled) missing.Add("sbd");
        var hasCertificates = image.Files.Any(file => file.Path == NssDatabase.OfClient(_paths).Folder);
        if (hasCertificates && HostProgram.Find("pk12util") is null)
        {
            missing.Add("libnss3-tools, nss-tools or mozilla-nss-tools (pk12util)");
        }

        return missing;
    }

    /// <summary>The owners of files, as <c>USER:GROUP</c>, that this host does not know.</summary>
    public static List<string> MissingOwners(HostImage image) =>
    [
        .. image.Files.Append(image.RingConfiguration)
            .DistinctBy(OwnerOf, StringComparer.Ordinal)
            .Where(file => !IsKnown("passwd", file.User) || !IsKnown("group", file.Group))
            .Select(OwnerOf),
    ];

    /// <summary>Fails if a step would meet a link of another user. It is asked before any host is changed.</summary>
    public void CheckLinks(HostImage image)
    {
        SymbolicLinks.RequireTrusted(HostInventory.WholeFolders(_paths));
        RequireTrustedLinks(image.Files.Append(image.RingConfiguration));
    }

    /// <summary>Takes the host out of its cluster, so that it cannot start with half of the files.</summary>
    public void Clear()
    {
        RequireStopped();
        host.SetEnabled(isEnabled: false);
        host.Sbd.SetEnabled(isEnabled: false);
        if (host.HasCib) host.SetAside();
        Keep(_paths.CorosyncConf);
        HostFile.Delete(_paths.CorosyncConf);
        HostFile.Delete(_paths.UnstoredPromises);
        HostFile.Delete(_paths.Promises);
        foreach (var folder in HostInventory.WholeFolders(_paths).Where(Directory.Exists))
        {
            foreach (var file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories)) Keep(file);
            HostFile.Delete(folder);
        }
    }

    /// <summary>Writes everything but corosync.conf.</summary>
    /// <param name="image">The files.</param>
    /// <param name="cib">Null for a host that gets the CIB from the running cluster.</param>
    public void WriteFiles(HostImage image, string? cib)
    {
        RequireStopped();
        RequireSameLayout(image);
        Write([.. image.Files.Select(WithOwnEndpoint)], MissingOwners(image));
        CreateFolder(_paths.AgentDir);

        // The command has usually made this folder already, to keep its own certificate there.
        File.SetUnixFileMode(_paths.AgentDir, PrivateFolder);
        new AccessBook(_paths, clock).Import(image.Access);
        if (cib is not null)
        {
            CreateFolder(_paths.CibDir);
            HostFile.Write(Path.Combine(_paths.CibDir, "restored.xml"), cib);
        }

        if (!host.Ring.IsUnit) return;
        HostProgram.Require("systemctl", "daemon-reload");

        // sbd starts only together with the ring, so it has to be enabled before the first start.
        host.Sbd.SetEnabled(image.Enabled.Contains(host.Sbd.Name, StringComparer.Ordinal));
    }

    /// <summary>Writes corosync.conf.</summary>
    public void Admit(HostImage image)
    {
        RequireStopped();
        Write([image.RingConfiguration], MissingOwners(image));
    }

    /// <summary>Makes units start at boot.</summary>
    public void Enable(IReadOnlyList<string> units)
    {
        foreach (var daemon in HostInventory.Daemons(host))
        {
            if (units.Contains(daemon.Name, StringComparer.Ordinal)) daemon.SetEnabled(isEnabled: true);
        }

        var hasTimer = File.Exists(_paths.InEtc("systemd/system/" + HostInventory.DrillTimer));
        if (hasTimer && units.Contains(HostInventory.DrillTimer, StringComparer.Ordinal))
        {
            HostProgram.Require("systemctl", "enable", "--now", HostInventory.DrillTimer);
        }
    }

    // A file is first written under a temporary name, which could be a link too.
    private static void RequireTrustedLinks(IEnumerable<SavedFile> files) =>
        SymbolicLinks.RequireTrusted(files.SelectMany(file => (string[])[file.Path, file.Path + ".tmp"]));

    private static string OwnerOf(SavedFile file) => $"{file.User}:{file.Group}";

    private static bool IsKnown(string database, string name) =>
        name.All(char.IsAsciiDigit) || HostProgram.Run("getent", [database, "--", name]).Code == 0;

    private static bool NamesEndpoint(string line) =>
        AgentSettings.Assignments(line).Any(setting => setting.Key is "PCSD_PORT" or "PCSD_BIND_ADDR");

    // The other hosts have just been introduced to this agent, so it has to stay at its address and port.
    private SavedFile WithOwnEndpoint(SavedFile file)
    {
        if (file.Path != _paths.InEtc("default/pcsd") && file.Path != _paths.InEtc("sysconfig/pcsd")) return file;
        var own = (HostFile.ReadText(file.Path) ?? "").Split('\n').Where(NamesEndpoint);
        var saved = Encoding.UTF8.GetString(file.Content).Split('\n').Where(line => !NamesEndpoint(line));
        return file with { Content = Encoding.UTF8.GetBytes(string.Join('\n', own.Concat(saved))) };
    }

    private void Write(List<SavedFile> files, List<string> missingOwners)
    {
        // A link may have appeared since the first check, for example while the administrator was asked.
        RequireTrustedLinks(files);
        files.ForEach(Write);
        foreach (var owned in files.GroupBy(OwnerOf, file => file.Path, StringComparer.Ordinal))
        {
            if (missingOwners.Contains(owned.Key)) continue;
            HostProgram.Run("chown", ["--", owned.Key, .. owned]).OrFail("chown");
        }
    }

    private void Write(SavedFile file)
    {
        CreateFolder(Path.GetDirectoryName(file.Path));
        if (file.IsFolder)
        {
            DurableFile.CreateDirectory(file.Path, file.Mode);
        }
        else
        {
            if (HostFile.Read(file.Path)?.SequenceEqual(file.Content) != true)
            {
                Keep(file.Path);
                HostFile.Write(file.Path, file.Content, file.Mode);
            }

            File.SetLastWriteTimeUtc(file.Path, DateTimeOffset.FromUnixTimeSeconds(file.Modified).UtcDateTime);
        }

        File.SetUnixFileMode(file.Path, file.Mode);
    }

    // The image has no mode for these folders. The umask could lock out the user of an alert, or let everybody write.
    private void CreateFolder(string? folder)
    {
        if (folder is null || Directory.Exists(folder)) return;
        CreateFolder(Path.GetDirectoryName(folder));
        var mode = folder == _paths.AgentDir ? PrivateFolder : OpenFolder;
        DurableFile.CreateDirectory(folder, mode);
        File.SetUnixFileMode(folder, mode);
    }

    private void Keep(string path)
    {
        if (HostFile.Read(path) is not { } content) return;
        CreateFolder(_paths.StateDir);
        DurableFile.CreateDirectory(_kept, PrivateFolder);
        HostFile.Write(Path.Join(_kept, path), content);
    }

    private void RequireStopped()
    {
        if (!host.Ring.IsRunning && !host.Manager.IsRunning) return;
        throw new HostException(Message.Of("restore-while-running", "the cluster is running here: stop it first"));
    }

    private void RequireSameLayout(HostImage image)
    {
        if (image.StateDir == _paths.StateDir && image.RingConfiguration.Path == _paths.CorosyncConf) return;
        throw new HostException(Message.Of(
            "host-image-other-layout",
            $"the files belong in {image.StateDir:folder} and {image.RingConfiguration.Path:file}, which this host does not use: "
            + $"check MAINSTAY_STATE_DIR and MAINSTAY_COROSYNC_CONF"));
    }
}
