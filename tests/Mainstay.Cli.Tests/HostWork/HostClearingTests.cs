using System.Text;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Client;
using Mainstay.Hosts;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>What a destruction and a restore delete, on a host whose files are in a folder.</summary>
public sealed class HostClearingTests : IDisposable
{
    private static readonly string[] ClusterFiles =
    [
        "authkey", "corosync.conf", "state/cib/cib.xml", "state/node/mainstay-ring.enabled", "state/promises.json", "state/secrets/db/pw",
        "unstored-promises.json",
    ];

    private static readonly string[] HostFiles = ["state/node/certificate", "state/qnetd/votes", "state/watchdog/evidence", "unrelated"];

    private readonly ScratchFolder _folder = new();
    private readonly LocalHost _host;

    public HostClearingTests()
    {
        _host = new LocalHost(new HostPaths(PathOf("corosync.conf"), PathOf("state"), _folder.Path, "n1"));
        foreach (var name in ClusterFiles.Concat(HostFiles)) HostFile.Write(PathOf(name), ContentOf(name));
    }

    private IEnumerable<string> Remaining => ClusterFiles.Concat(HostFiles).Where(name => File.Exists(PathOf(name)));

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_destruction_deletes_the_cluster_and_keeps_what_belongs_to_the_host()
    {
        _host.Destroy(keepsCopy: false);

        Assert.Equal(HostFiles, Remaining);
    }

    [Theory]
    [InlineData(LeftServicesCause.Fenced, "needs a reboot")]
    [InlineData(LeftServicesCause.Unfinished, "cannot be started to stop them")]
    public void A_host_whose_services_may_still_run_is_not_destroyed(LeftServicesCause cause, string reason)
    {
        // Without this file, the host starts no daemon to stop the services.
        File.Delete(_host.Paths.CorosyncConf);
        LeftServices.Write(_host.Paths.RunDir, new LeftServices(cause, []));
        var before = Remaining.ToList();

        Assert.Contains(reason, Assert.Throws<HostException>(() => _host.Destroy(keepsCopy: false)).Message);

        Assert.Equal(before, Remaining);
    }

    [Fact]
    public void A_restore_keeps_a_copy_of_what_it_replaces_and_admits_the_host_last()
    {
        var image = Image();

        Serve(OwnCalls.RestoreClear.With(NoData.Value));
        Serve(OwnCalls.RestoreFiles.With(new RestoredFiles(image, "<cib/>")));
        Assert.Equal(["authkey", .. HostFiles], Remaining);
        Serve(OwnCalls.RestoreRing.With(image));

        Assert.Equal("# saved authkey", File.ReadAllText(_host.Paths.RingKey));
        Assert.Equal(HostFile.Private, new FileInfo(_host.Paths.RingKey).UnixFileMode);
        Assert.Equal("# saved corosync.conf", File.ReadAllText(_host.Paths.CorosyncConf));
        Assert.Equal("<cib/>", File.ReadAllText(PathOf("state/cib/restored.xml")));
        var kept = Directory.GetFiles(_host.Paths.StateDir, "*", SearchOption.AllDirectories).Select(File.ReadAllText).ToList();
        Assert.All(["authkey", "corosync.conf", "state/cib/cib.xml", "state/secrets/db/pw"], name => Assert.Contains(ContentOf(name), kept));
    }

    [Fact]
    public void A_restore_changes_nothing_while_a_manager_runs()
    {
        using var manager = new FakeManager();
        File.CreateSymbolicLink(_host.Paths.ManagerSocket, manager.SocketPath);

        AssertRefused(OwnCalls.RestoreClear.With(NoData.Value), "stop it first");
        AssertRefused(OwnCalls.RestoreFiles.With(new RestoredFiles(Image(), "<cib/>")), "stop it first");
        AssertRefused(OwnCalls.RestoreRing.With(Image()), "stop it first");
    }

    [Fact]
    public void The_files_of_a_host_with_other_folders_are_not_written() =>
        AssertRefused(OwnCalls.RestoreFiles.With(new RestoredFiles(Image() with { StateDir = PathOf("other") }, null)), "does not use");

    private static string ContentOf(string name) => $"# {name}\n";

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private HostImage Image() => new()
    {
        Node = "n1",
        StateDir = _host.Paths.StateDir,
        RingConfiguration = Saved("corosync.conf"),
        Files = [Saved("authkey")],
        Packaged = new Dictionary<string, string>(),
        Enabled = [],
        Access = [],
    };

    // An unknown owner is not set, so the test needs no root.
    private SavedFile Saved(string name) =>
        new(PathOf(name), HostFile.Private, "no-such-user", "no-such-group", 0, IsFolder: false, Encoding.UTF8.GetBytes($"# saved {name}"));

    private void AssertRefused(PreparedCall<NoData> step, string reason)
    {
        Assert.Contains(reason, Assert.Throws<HostException>(() => Serve(step)).Message);
        Assert.All(ClusterFiles, name => Assert.Equal(ContentOf(name), File.ReadAllText(PathOf(name))));
    }

    private void Serve(PreparedCall<NoData> step) =>
        new CallTable(_host, new AgentSettings(_host.Paths, _ => null), TimeProvider.System)
            .Serve(step.Call with { Caller = Principal.Superuser });
}
