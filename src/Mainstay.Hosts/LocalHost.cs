using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>The cluster software of this host as a whole: its daemons in their order, and its membership.</summary>
public sealed class LocalHost(HostPaths paths)
{
    /// <summary>Its files.</summary>
    public HostPaths Paths => paths;

    /// <summary>What pcs calls corosync.</summary>
    public HostService Ring { get; } = new(paths, "mainstay-ring");

    /// <summary>What pcs calls pacemaker.</summary>
    public HostService Manager { get; } = new(paths, "mainstay-manager");

    /// <summary>What pcs calls pcsd.</summary>
    public HostService Agent { get; } = new(paths, "mainstay-node");

    /// <summary>What pcs calls pacemaker_remote.</summary>
    public HostService Remote { get; } = new(paths, HostService.RemoteDaemon);

    /// <summary>The client of a quorum device.</summary>
    public HostService Qdevice { get; } = new(paths, "mainstay-qdevice");

    /// <summary>The arbiter of other clusters.</summary>
    public HostService Qnetd { get; } = new(paths, "mainstay-qnetd");

    /// <summary>The daemon of sbd.</summary>
    public HostService Sbd { get; } = new(paths, "sbd");

    /// <summary>The note that services may run here; null if the last manager has stopped them all.</summary>
    public LeftServices? LeftServices => LeftServices.Read(paths.RunDir);

    /// <summary>Whether a manager has stored a configuration here.</summary>
    public bool HasCib => Directory.Exists(paths.CibDir) && Directory.EnumerateFiles(paths.CibDir).Any();

    /// <summary>Whether this is the host of a remote or guest node. The key is no sign of that, because any host may have one.</summary>
    public bool IsRemoteHost => !HasRingConfiguration() && (Remote.IsAnswering || Remote.IsEnabled);

    /// <summary>Starts ring, quorum device and manager.</summary>
    public void Start()
    {
        if (!File.Exists(paths.CorosyncConf))
        {
            var missing = Message.Of(
                "ring-configuration-not-found",
                $"cluster is not currently configured on this node: '{paths.CorosyncConf:id}' does not exist; use "
                + $"'mainstay cluster create' first");
            throw new HostException(missing) { Category = ReportCategory.NotFound };
        }

        new StopNote(paths).Write(stop: null);
        Ring.Start();
        try
        {
            if (UsesDevice) Qdevice.Start();
        }
        finally
        {
            // A member of the ring without a manager would be fenced.
            Manager.Start();
        }
    }

    /// <summary>Resources move away, then the manager ends, then the ring.</summary>
    public void Stop()
    {
        StopManager();
        Qdevice.Stop();
        Ring.Stop();
    }

    /// <summary>Resources move away, then the manager ends.</summary>
    /// <exception cref="HostException">Managed services may still run.</exception>
    public void StopManager() => new ManagerStop(this).Run();

    /// <summary>Ends the daemons at once. The services keep running.</summary>
    public void Kill()
    {
        // A stop that is waiting for the manager must not take its end for a crash, and start it again.
        if (LeftServices is { Cause: LeftServicesCause.Unfinished } left)
        {
            LeftServices.Write(paths.RunDir, left with { Cause = LeftServicesCause.Killed });
        }

        foreach (var daemon in new[] { Manager, Qdevice, Ring }) daemon.Kill();
    }

    /// <summary>Says whether the cluster starts at boot.</summary>
    public void SetEnabled(bool isEnabled)
    {
        Ring.SetEnabled(isEnabled);
        Qdevice.SetEnabled(isEnabled && UsesDevice);
        Manager.SetEnabled(isEnabled);
    }

    /// <summary>Leaves the cluster for good. A new one must not inherit the state: it would fence the old members.</summary>
    /// <param name="keepsCopy">The configuration is set aside, not deleted.</param>
    public void Destroy(bool keepsCopy)
    {
        Stop();
        SetEnabled(isEnabled: false);
        Remote.Stop();
        Remote.SetEnabled(isEnabled: false);
        Sbd.SetEnabled(isEnabled: false);

        // Setting up begins with this too, and who sets up a first cluster through the API stays signed in.
        if (HasCib) new AccessBook(paths, TimeProvider.System).Forget();
        if (keepsCopy && HasCib) SetAside();
        var state = Directory.Exists(paths.StateDir) && !keepsCopy ? Directory.GetFileSystemEntries(paths.StateDir) : [];
        var notifications = new NotificationFiles(paths);
        string[] gone =
        [
            .. state.Where(entry => entry != paths.AgentDir && entry != paths.ArbiterDir && entry != paths.WatchdogDir),
            paths.RingKey, paths.RemoteKey, paths.OfAgent("disaster-recovery"), paths.MetricsToken,
            NssDatabase.OfClient(paths).Folder, paths.CorosyncConf, paths.UnstoredPromises, paths.Promises,
            LeftServices.FileIn(paths.RunDir), notifications.Destinations, notifications.Ledger, notifications.RunFolder,
        ];

        // This is the manager's copy, or has options that automation has prepared. A file with a signature is a Pacemaker's.
        const string Prepared = PacemakerCibCopy.UsualPath;
        if (paths.AreUsual && !keepsCopy && !File.Exists(Prepared + ".sig")) HostFile.Delete(Prepared);
        foreach (var path in gone) HostFile.Delete(path);
    }

    /// <summary>Moves the stored configuration where no manager looks, with copies of the ring's files.</summary>
    public void SetAside()
    {
        var kept = Path.Combine(paths.StateDir, $"earlier-{DateTimeOffset.Now:yyyyMMdd-HHmmss.fff}");
        var copy = new PacemakerCibCopy(PacemakerCibCopy.UsualPath, Path.Combine(paths.CibDir, "cib.xml"));
        var hasCopy = paths.AreUsual && HostFile.Guarded("read", PacemakerCibCopy.UsualPath, () => copy.IsCurrent);
        if (hasCopy) HostFile.Delete(PacemakerCibCopy.UsualPath);
        HostFile.Move(paths.CibDir, kept);
        HostFile.Delete(paths.UnstoredPromises);
        HostFile.Delete(paths.Promises);
        foreach (var file in new[] { paths.CorosyncConf, paths.RingKey }.Where(File.Exists))
        {
            HostFile.Write(Path.Combine(kept, Path.GetFileName(file)), HostFile.Read(file)!,
                File.GetUnixFileMode(file));
        }
    }

    /// <summary>Renews the stored health inspection if it is old, or if the cluster has changed.</summary>
    public void RefreshHealth() => ToolWithin(TimeSpan.FromMinutes(10), "health", "refresh").OrFail("'mainstay health refresh'");

    /// <summary>Runs one of Mainstay's tools on this host.</summary>
    public HostProgram Tool(params string[] words) => HostProgram.Run("mainstay", words, paths);

    /// <summary>Runs a tool that needs another time limit than the usual one.</summary>
    public HostProgram ToolWithin(TimeSpan timeout, params string[] words) => HostProgram.Run("mainstay", words, paths, limit: timeout);

    /// <summary>Runs a command on behalf of a user. It may take as long as it would in that user's shell.</summary>
    public HostProgram ToolWithoutLimit(params string[] words) => ToolWithin(ProcessRunner.NoLimit, words);

    /// <summary>
    /// Runs a tool that reads or changes the CIB as the caller, so that the manager applies the ACLs. It must start no
    /// daemon, which would inherit the user.
    /// </summary>
    public HostProgram ToolAs(Principal? caller, params string[] words) =>
        HostProgram.Run("mainstay", words, paths, caller: caller);

    /// <summary>What the manager says, to root or to a user; null where none answers.</summary>
    public ManagerStatus? Status(string? user = null)
    {
        try
        {
            return new ManagerClient(paths.ManagerSocket, user).GetStatusAsync().GetAwaiter().GetResult();
        }
        catch (ManagerException)
        {
            return null;
        }
    }

    /// <summary>Whether the running configuration has a node. A new member gets its entry a moment after it has joined.</summary>
    public bool Lists(string node)
    {
        try
        {
            return XElement.Parse(new ManagerClient(paths.ManagerSocket).GetCibAsync("nodes").GetAwaiter().GetResult()).Elements()
                .Any(entry => string.Equals((string?)entry.Attribute("uname"), node, StringComparison.OrdinalIgnoreCase));
        }
        catch (ManagerException)
        {
            return false;
        }
    }

    private bool UsesDevice => Qdevice.IsInstalled && paths.ReadConf()?.Device?["model"] == "net";

    /// <summary>Whether this host is set up as a member of a cluster.</summary>
    public bool HasRingConfiguration()
    {
        try
        {
            return paths.ReadConf() is not null;
        }
        catch (HostException)
        {
            // A file that this user cannot read, or that has a mistake, still belongs to a member.
            return true;
        }
    }
}
