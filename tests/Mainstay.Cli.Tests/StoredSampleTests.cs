using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tests.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;
using Mainstay.Platform;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests;

/// <summary>The tools and the node agent open the files of every earlier release.</summary>
public sealed class StoredSampleTests
{
    private const string AgentFolder = "node";

    [Theory]
    [InlineData("0.2.0/agent/access", "operator", "read operate", 2575866397028L, "viewer")]
    [InlineData("0.3.0/agent/access", "viewer", "read", null, "operator")]
    [InlineData("0.4.0/agent/access", "viewer", "read", null, "operator")]
    public void Tokens_and_roles_open(string name, string role, string scopes, long? expires, string groupRole)
    {
        using var sample = new StoredSample(name, AgentFolder);
        var credentials = new Credentials(PathsIn(sample), new SampleTime());

        var token = Assert.Single(credentials.Tokens);
        Assert.Equal(("ci", "hacluster", role, expires), (token.Name, token.User, token.Role, token.Expires));
        Assert.Equal(scopes.Split(' '), token.Scopes);
        Assert.Equal([new RoleView("group:haclient", groupRole)], credentials.Roles);
    }

    [Theory]
    [InlineData("0.2.0/agent/audit.log", 2, 1798266398350, "mainstay api role set group:haclient viewer")]
    [InlineData("0.3.0/agent/audit.log", 3, 1798631218166, "mainstay api role set group:haclient operator")]
    [InlineData("0.4.0/agent/audit.log", 2, 1798864102678, "mainstay api role set group:haclient operator")]
    public void An_audit_log_opens(string name, int count, long lastTime, string lastAction)
    {
        using var sample = new StoredSample(name, AgentFolder);

        var entries = new AuditLog(PathsIn(sample), new SampleTime()).Own();

        Assert.Equal(count, entries.Count);
        Assert.Equal(new AuditEntry(lastTime, "n1", "root", "local", lastAction, "succeeded"), entries[^1]);
    }

    [Fact]
    public void A_backup_opens_with_the_files_of_all_hosts()
    {
        var backup = BackupFile.Read(StoredSample.PathOf("0.3.0/cluster.backup")).Open("sample-of-release-0.3.0");

        Assert.Equal(("0.3.0", 1798631235L), (backup.Release, backup.Created.ToUnixTimeSeconds()));
        Assert.Equal(["n1", "n2", "n3"], backup.Hosts.Select(host => host.Node));
        Assert.Equal(["n1", "n2", "n3"], backup.ReadRing().NodeNames);
        Assert.Equal(ConfigurationOf(ReadSample("0.3.0/node1/cib/cib.xml")), ConfigurationOf(backup.Cib));
        Assert.All(backup.Hosts, host =>
        {
            Assert.Equal(ReadSample("0.3.0/corosync.conf"), host.ReadRing().Print());
            Assert.True(JsonNode.DeepEquals(JsonNode.Parse(ReadSample("0.3.0/agent/access")), host.Access));
            Assert.Equal(["mainstay-ring", "mainstay-manager", "mainstay-node"], host.Enabled);
            Assert.Equal("coreutils", host.Packaged["/bin/true"]);
            Assert.Equal([256, 3301, 35, 264, 240, 8066, 1830, 256, 0, 3793], host.Files.Select(file => file.Content.Length));
            Assert.Equal("/usr/lib/ocf/lib/mainstay", Assert.Single(host.Files, file => file.IsFolder).Path);
            var key = Assert.Single(host.Files, file => file.Path == "/etc/pacemaker/authkey");
            Assert.Equal((UnixFileMode.UserRead, "hacluster"), (key.Mode, key.User));
        });
    }

    [Fact]
    public void A_backup_opens_with_the_secret_of_a_database()
    {
        var backup = BackupFile.Read(StoredSample.PathOf("0.4.0/cluster.backup")).Open("sample-of-release-0.4.0");

        Assert.Equal("0.4.0", backup.Release);
        Assert.Equal(["n1", "n2", "n3"], backup.Hosts.Select(host => host.Node));
        Assert.Equal(ConfigurationOf(ReadSample("0.4.0/node1/cib/cib.xml")), ConfigurationOf(backup.Cib));
        Assert.All(backup.Hosts, host =>
        {
            Assert.Equal(ReadSample("0.4.0/corosync.conf"), host.ReadRing().Print());
            Assert.True(JsonNode.DeepEquals(JsonNode.Parse(ReadSample("0.4.0/agent/access")), host.Access));
            Assert.NotEmpty(Assert.Single(host.Files, file => file.Path == "/var/lib/pacemaker/lrm/secrets/shop/password").Content);
        });
    }

    [Fact]
    public void The_last_health_check_opens()
    {
        using var sample = new StoredSample("0.4.0/run/health.json");

        var memory = HealthMemory.Load(PathsIn(sample));

        Assert.NotNull(memory.Survey);
        Assert.Equal(["n1 0.4.0", "n2 0.4.0", "n3 0.4.0"], memory.Survey.Hosts.Select(host => $"{host.Node} {host.Inspection?.Version}"));
        Assert.Equal(6, memory.FirstSeen.Count);
        Assert.Equal(1798864106000, memory.FirstSeen["service-down//spare/"]);
    }

    [Fact]
    public void The_checks_of_fence_devices_open()
    {
        var checks = HealthJson.TryRead<List<DeviceCheck>>(ReadSample("0.4.0/run/device-checks.json"));

        Assert.NotNull(checks);
        var check = Assert.Single(checks);
        Assert.Equal(("fence", 1798864110146), (check.Device, check.Time));
        Assert.Equal(["n1", "n2", "n3"], check.Covered);
        Assert.Equal(85, check.AnswerMs);
    }

    [Fact]
    public void The_proof_of_a_drill_opens_with_its_device()
    {
        var cib = XDocument.Parse(ReadSample("0.5.0/made-up/proven-node.xml"));

        var proof = FencingProof.Read(cib, "n1", now: 1799000100);

        Assert.Equal((1799000060L, false, false), (proof.PassedAt, proof.IsOutdated, proof.LacksSettings));
        Assert.NotNull(proof.Scope);
        Assert.Equal(["spare-pdu"], proof.Scope.Proven);
        Assert.Equal(["power"], proof.Scope.PassedOver);
    }

    [Theory]
    [InlineData("sample-hash", false)]
    [InlineData("later-hash", true)]
    public void The_passwords_of_sessions_open(string presentHash, bool isOutdated)
    {
        using var sample = new StoredSample("0.5.0/made-up/session-passwords", AgentFolder);
        var grant = new TokenView("ann", "ann", "viewer", ["read"], Expires: null);
        var session = new Credential(Digest("sample-session"), grant, IsSession: true, TokenDigest: null, Source: null);

        var passwords = new SessionPasswords(PathsIn(sample), new SampleTime(), _ => Digest(presentHash));

        Assert.Equal(isOutdated, passwords.IsOutdated(session));

        static string Digest(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void The_files_of_a_service_open_with_the_way_back()
    {
        const string Unit = "0.5.0/node1/files/of-site/contents/a7cad991a9fcfafa5f765eaddeaf427de526f2f7fd3954b373348cb8da684edb";
        const string Later = "0.5.0/node1/files/of-site/contents/0da66c04192ebce0668b4d7b43073f86f96341e00df43efc48b07578c0029a67";
        const string Earlier = "0.5.0/node1/files/of-site/contents/01507ca7cd38ca94d8927581a77ca299b00bd2eb34975280041bd45733f7d72c";
        using var sample = new StoredSample("0.5.0/node1/files");
        var store = new FileStore(PathsIn(sample), "site");

        var state = store.Read();

        Assert.NotNull(state.Synced);
        Assert.Equal(ReadSample("0.5.0/node1/files/of-site/revision"), state.Synced.Revision.Id);
        Assert.Empty(SyncMarks.ServicesBehind(sample.Folder, [$"site/{state.Synced.Revision.Id}"]));
        Assert.Equal([ReadSample(Later), ReadSample(Unit)], state.Synced.Snapshot.Entries.Select(ContentOf));
        var undo = Assert.Single(state.Undo!).After!;
        Assert.Equal(("/etc/site.env", new FileRights("root", "root", HostFile.Open)), (undo.Path, undo.Rights));
        Assert.Equal(ReadSample(Earlier), ContentOf(undo));
        Assert.Equal(state.Synced.Snapshot.Fingerprint(), state.Noted?.Fingerprint());
        Assert.Equal(1, FileJson.TryRead<StoredFiles>(ReadSample("0.5.0/node1/files/of-site/state.json"))?.Format);

        string ContentOf(FileEntry file)
        {
            Assert.True(store.Blobs.IsIntact(file));
            using var reader = new StreamReader(store.Blobs.Open(file.Content));
            return reader.ReadToEnd();
        }
    }

    [Theory]
    [InlineData("0.3.0/export.crm", "0.3.0/node1/cib/cib.xml", true)]
    [InlineData("0.4.0/export.crm", "0.4.0/node1/cib/cib.xml", false)]
    public void An_export_matches_its_cluster_and_builds_it_again(string name, string cibName, bool hasGroupsLast)
    {
        var export = StoredSample.PathOf(name);
        var cib = XElement.Parse(ReadSample(cibName));
        cib.Add(new XElement("status"));
        using var api = new ApiConsole();
        File.WriteAllText(api.CibPath, cib.ToString());
        Assert.Equal("No change\n", api.Do("apply", export));

        foreach (var section in new[] { "resources", "constraints", "tags", "alerts" }) cib.Descendants(section).Elements().Remove();
        File.WriteAllText(api.CibPath, cib.ToString());

        // The agents of the sample are not installed here.
        api.Do("apply", export, "--force");
        var rebuilt = api.Do("export");
        Assert.Equal(StatementsOf(File.ReadAllText(export)), StatementsOf(rebuilt));

        // An export lists all primitives first, so it cannot say that one stood behind a group or a clone.
        if (hasGroupsLast) Assert.Equal(File.ReadAllText(export), rebuilt);
    }

    private static IEnumerable<string> StatementsOf(string export) =>
        export.Replace("\\\n", "", StringComparison.Ordinal).Split('\n').Order(StringComparer.Ordinal);

    private static string ReadSample(string name) => File.ReadAllText(StoredSample.PathOf(name));

    private static string ConfigurationOf(string cib) => XElement.Parse(cib).Element("configuration")!.ToString();

    private static HostPaths PathsIn(StoredSample sample) => new($"{sample.Folder}/corosync.conf", sample.Folder, sample.Folder);

    /// <summary>A day on which no token of the samples has expired.</summary>
    private sealed class SampleTime : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
    }
}
