using System.Collections.ObjectModel;
using System.Security.Cryptography;
using System.Text;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Notifications;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Backups of a stopped cluster whose only node keeps its files in a folder.</summary>
public sealed class ClusterBackupTests : IDisposable
{
    private const string Passphrase = "correct horse 电池";
    private const string SecretValue = "value-of-the-secret";
    private const string OtherNode = "node {\n ring0_addr: 127.0.0.2\n name: other\n nodeid: 2\n}\n";

    private readonly ScratchFolder _folder = new();
    private readonly ObservableCollection<Report> _reports = [];
    private readonly HostPaths _paths;
    private readonly SecretFiles _secrets;
    private string _output = "";

    public ClusterBackupTests()
    {
        _paths = new HostPaths(PathOf("host/etc/corosync.conf"), PathOf("host/state"), PathOf("host/run"), "here");
        _secrets = new SecretFiles(SecretFiles.DirectoryFor(_paths.StateDir));
        _secrets.Write("db", "password", SecretValue, time: 1000);
        HostFile.Write(_paths.RingKey, "key", HostFile.Secret);
        HostFile.Write(PathOf("host/alert.sh"), "#!/bin/sh", HostFile.Private | UnixFileMode.UserExecute);
        WriteRing("shop");
        WriteCib(properties: "");
    }

    private string Archive => PathOf("shop.backup");

    private string RestoredCib => Path.Combine(_paths.CibDir, "restored.xml");

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Suite(Suite.Long)]
    public void A_wiped_host_gets_its_secrets_scripts_and_tokens_back_but_no_sessions()
    {
        var credentials = new Credentials(_paths, TimeProvider.System);
        var token = credentials.AddToken(new TokenRequest("desk", "admin"), "hacluster", ApiScopes.All);
        var session = credentials.AddSession(token with { Secret = null }, token: null, "browser");
        Create();
        Directory.Delete(PathOf("host"), recursive: true);

        Succeeds("restore", "--yes");

        Assert.Equal(new Secret("db", "password", SecretValue, 1000, IsIntact: true), _secrets.Find("db", "password"));
        Assert.Equal(HostFile.Secret, new FileInfo(_paths.RingKey).UnixFileMode);
        Assert.True(new FileInfo(PathOf("host/alert.sh")).UnixFileMode.HasFlag(UnixFileMode.UserExecute));
        Assert.NotNull(credentials.Find(token.Secret!));
        Assert.Null(credentials.Find(session.Secret!));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_wiped_host_gets_the_destinations_of_its_notifications_back()
    {
        var chat = new Destination("chat", DestinationKind.Slack, 0) { Url = $"https://chat.invalid/{SecretValue}" };
        var destination = NotificationJson.Write(chat);
        _secrets.Write(NotificationFiles.SecretOwner, "chat", destination, time: 1000);
        Create();
        Directory.Delete(PathOf("host"), recursive: true);

        Succeeds("restore", "--yes");

        Assert.True(new NotificationFiles(_paths).AreUsed);
        Assert.Equal(destination, _secrets.Find(NotificationFiles.SecretOwner, "chat")?.Value);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_restore_keeps_what_it_replaces_and_revives_no_token_that_the_host_knows_as_withdrawn()
    {
        var credentials = new Credentials(_paths, TimeProvider.System);
        credentials.AddToken(new TokenRequest("desk", "admin"), "hacluster", ApiScopes.All);
        Create();
        credentials.RemoveToken("desk");
        _secrets.Write("db", "password", "later", time: 2000);

        Succeeds("restore", "--yes");

        Assert.Empty(credentials.Tokens);
        var copies = Directory.GetFiles(_paths.StateDir, "password", SearchOption.AllDirectories);
        Assert.Equal(["later", SecretValue], copies.Order(StringComparer.Ordinal).Select(File.ReadAllText));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Rolling_work_and_proofs_of_fencing_do_not_come_back()
    {
        WriteCib("""
            <cluster_property_set id="mainstay-routine"><nvpair id="record" name="mainstay-routine" value=
              '{"kind":"Restart","state":"Stopped","nodes":["here"],"limitSeconds":9,"ownsStandby":true}'/>
            </cluster_property_set>
            """);
        Create();

        Succeeds("restore", "--yes");

        Assert.DoesNotMatch("mainstay-routine|standby|fence-proven|node_state", File.ReadAllText(RestoredCib));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Changing_node_attributes_do_not_starve_a_backup()
    {
        RenameDuringEachCollection("standby");

        Create();

        Assert.Single(_reports, report => report.Code == "backup-collecting");
    }

    [Fact]
    public void A_backup_gives_up_if_resources_keep_changing()
    {
        RenameDuringEachCollection("Dummy");

        Assert.Equal(["backup-overtaken"], Errors(Passphrase, "create", "--force"));
    }

    [Fact]
    public void A_change_on_trial_is_not_saved()
    {
        WriteCib("""
            <cluster_property_set id="mainstay-trial-1-0.1">
              <nvpair id="end" name="end" value="1"/>
            </cluster_property_set>
            """);

        Assert.Equal(["backup-during-trial"], Errors(Passphrase, "create", "--force"));
        Assert.False(File.Exists(Archive));
    }

    [Theory]
    [InlineData("", "--force", "passphrase-missing")]
    [InlineData("short", "--force", "passphrase-too-short")]
    [InlineData(Passphrase, "--overwrite", "backup-without-quorum")]
    [InlineData(Passphrase, "--force include=relative", "backup-include-invalid")]
    [InlineData(Passphrase, "--force include=/no/such/file", "backup-include-missing")]
    public void A_refused_backup_writes_no_file(string passphrase, string options, string code)
    {
        Assert.Equal([code], Errors(passphrase, "create", options.Split(' ')));
        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_stored_files_of_a_service_stay_out_even_if_an_alert_or_an_option_names_them()
    {
        var store = new Platform.SyncMarks(_paths.StateDir, "shop").Folder;
        var key = Path.Combine(store, "contents", "key");
        HostFile.Write(key, "a private key");
        WriteCib(properties: "", alert: key);

        Assert.Equal(["backup-include-invalid"], Errors(Passphrase, "create", "--force", $"include={store}"));
        Assert.DoesNotContain(CreateImage().Files, file => file.Path.StartsWith(store, StringComparison.Ordinal));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_bad_file_or_passphrase_is_refused_with_its_cause_before_anything_changes()
    {
        Create();
        var good = File.ReadAllBytes(Archive);
        byte[] altered = [.. good[..99], (byte)~good[99], .. good[100..]];
        (byte[] Content, string Code)[] cases =
        [
            ([], "backup-foreign"),
            (ConfigurationBackup.Create(_paths), "backup-foreign"),
            (good[..20], "backup-truncated"),
            (good[..^1], "backup-truncated"),
            ([.. good[..19], 2, .. good[20..]], "backup-of-later-release"),
            ([.. good, 0], "backup-corrupt"),
            (altered, "backup-corrupt"),
            ([.. altered[..^32], .. SHA256.HashData(altered.AsSpan(..^32))], "backup-passphrase-wrong"),
        ];

        Assert.Equal(["backup-passphrase-wrong"], Errors("another passphrase", "restore", "--yes"));
        foreach (var (content, code) in cases)
        {
            File.WriteAllBytes(Archive, content);
            Assert.Equal([code], Errors(Passphrase, "restore", "--yes"));
        }

        using (var huge = File.OpenWrite(Archive)) huge.SetLength(1L << 32);
        Assert.Equal(["file-unreadable"], Errors(Passphrase, "restore", "--yes"));
        Assert.Contains("128 MiB", _reports[^1].Text, StringComparison.Ordinal);
        Assert.False(File.Exists(RestoredCib));
    }

    [Fact]
    public void Only_a_plain_file_is_replaced_and_only_on_request()
    {
        File.CreateSymbolicLink(Archive, _paths.RingKey);

        Assert.Equal(["backup-file-exists"], Errors(Passphrase, "create", "--force"));
        Assert.Equal(["backup-target-special"], Errors(Passphrase, "create", "--force", "--overwrite"));
        Assert.Equal("key", File.ReadAllText(Archive));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_documented_layout_opens_a_backup()
    {
        Create();
        var file = File.ReadAllBytes(Archive).AsSpan();
        var key = Rfc2898DeriveBytes.Pbkdf2(Passphrase, file[28..44], 600_000, HashAlgorithmName.SHA256, 32);
        var content = new byte[file.Length - 104];
        using var cipher = new AesGcm(key, 16);

        cipher.Decrypt(file[44..56], file[56..^48], file[^48..^32], content, file[..56]);

        var json = JsonReading.Parse(Encoding.UTF8.GetString(content), "the backup");
        Assert.Equal("here", json.ItemsAt("hosts")[0].TextAt("node"));
        Assert.Equal(HostFile.Private, new FileInfo(Archive).UnixFileMode);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_listing_names_the_files_and_the_gaps()
    {
        WriteRing("shop", OtherNode);
        _secrets.Delete("db", "password");
        Succeeds("create", "--force", "--skip-offline");

        Succeeds("verify", "--full");

        Assert.Contains(_paths.RingKey, _output, StringComparison.Ordinal);
        Assert.Equal(
            ["backup-lacks-node", "backup-lacks-secret", "backup-leaves-out", "backup-intact"],
            _reports.Select(report => report.Code));
    }

    [Theory]
    [InlineData("shop", "", "--full", "no old host runs")]
    [InlineData("another", "", "--force", "the cluster 'another'")]
    [InlineData("shop", OtherNode, "--yes", "became a node after the backup")]
    [Suite(Suite.Long)]
    public void A_restore_spares_a_cluster_that_may_still_exist(string name, string node, string option, string cause)
    {
        Create();
        WriteRing(name, node);

        Assert.Single(Errors(Passphrase, "restore", option));

        Assert.Contains(cause, _reports[^1].Text, StringComparison.Ordinal);
        Assert.False(File.Exists(RestoredCib));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_failed_restore_leaves_a_host_that_cannot_start_and_is_finished_by_repeating_it()
    {
        Create();
        File.Delete(_paths.RingKey);
        Directory.CreateDirectory(_paths.RingKey);

        Assert.Equal(["host-problem", "restore-unfinished"], Errors(Passphrase, "restore", "--yes"));
        Assert.Null(_paths.ReadConf());

        Directory.Delete(_paths.RingKey);
        Succeeds("restore", "--yes");
        Assert.Equal("shop", _paths.ReadConf()!.ClusterName);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Another_node_gets_its_own_slot_of_sbd()
    {
        var settings = _paths.InEtc("default/sbd");
        HostFile.Write(settings, "SBD_OPTS=\"-W -n here\"");
        Create();

        var image = BackupFile.Read(Archive).Open(Passphrase).Hosts[0].For("other");

        Assert.Equal("SBD_OPTS=\"-W -n other\"", Encoding.UTF8.GetString(image.ContentOf(settings)!));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_node_agent_stays_at_the_port_at_which_it_was_introduced()
    {
        var settings = _paths.InEtc("default/pcsd");
        HostFile.Write(settings, "PCSD_PORT=3000\nPCSD_DISABLE_GUI=true\n");
        Create();
        HostFile.Write(settings, "PCSD_PORT=4000\n");

        Succeeds("restore", "--yes");

        Assert.Equal("PCSD_PORT=4000\nPCSD_DISABLE_GUI=true\n", File.ReadAllText(settings));
    }

    [Theory]
    [InlineData("host/alert.sh")]
    [InlineData("host/etc/corosync.conf.tmp")]
    [Suite(Suite.Host)]
    public void A_link_of_another_user_stops_a_restore_before_anything_changes(string name)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a link to another user");
        Create();
        var link = PathOf(name);
        File.Delete(link);
        File.CreateSymbolicLink(link, PathOf("elsewhere"));
        HostProgram.Require("chown", "-h", "65534", link);

        Assert.Equal(["host-problem"], Errors(Passphrase, "restore", "--yes", "--force"));

        Assert.Contains(link, _reports[^1].Text, StringComparison.Ordinal);
        Assert.NotNull(_paths.ReadConf());
        Assert.NotNull(_secrets.Find("db", "password"));
        Assert.True(File.Exists(Path.Combine(_paths.CibDir, "cib.xml")));
    }

    [Theory]
    [InlineData("077")]
    [InlineData("000")]
    [Suite(Suite.Long)]
    public void The_mode_of_a_missing_folder_does_not_depend_on_the_umask(string umask)
    {
        const string Alert = "host/scripts/mail/alert.sh";
        HostFile.Write(PathOf(Alert), "#!/bin/sh");
        WriteCib(properties: "", Alert);
        Create();
        Directory.Delete(PathOf("host"), recursive: true);
        HostFile.Write(PathOf("passphrase"), Passphrase);
        var tool = Path.Combine(AppContext.BaseDirectory, "mainstay");
        string[] restore = [tool, "backup", "restore", Archive, "passphrase-file=" + PathOf("passphrase"), "--yes"];

        // The umask belongs to a whole process, so the restore needs one of its own.
        HostProgram.Run("sh", ["-c", $"umask {umask}; exec \"$@\"", "sh", .. restore], _paths).OrFail("restore");

        string[] folders = [PathOf("host/scripts"), PathOf("host/scripts/mail"), _paths.CibDir, _paths.AgentDir];
        var modes = folders.Select(folder => Convert.ToString((int)new DirectoryInfo(folder).UnixFileMode, toBase: 8));
        Assert.Equal(["755", "755", "755", "700"], modes);
        Assert.DoesNotContain(
            new DirectoryInfo(PathOf("host")).EnumerateDirectories("*", SearchOption.AllDirectories),
            folder => (folder.UnixFileMode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) != 0);
    }

    [Theory]
    [InlineData("host/state/alert.sh")]
    [InlineData("host/etc/../state/node/alert.sh")]
    [Suite(Suite.Long)]
    public void A_script_in_a_folder_of_mainstay_is_named_as_left_out(string alert)
    {
        var script = Path.GetFullPath(PathOf(alert));
        HostFile.Write(script, "#!/bin/sh");
        WriteCib(properties: "", alert);

        Create();

        var warning = Assert.Single(_reports, report => report.Code == "backup-lacks-file");
        Assert.Equal(ReportSeverity.Warning, warning.Severity);
        Assert.Contains(script, warning.Text, StringComparison.Ordinal);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_folder_is_saved_with_hidden_files_and_linked_files_but_without_pipes_and_dangling_links()
    {
        var folder = _paths.InEtc("booth");
        HostFile.Write($"{folder}/sites/.hidden", "text");
        File.CreateSymbolicLink($"{folder}/linked", $"{folder}/sites");
        File.CreateSymbolicLink($"{folder}/dangling", $"{folder}/missing");
        HostProgram.Require("mkfifo", $"{folder}/pipe");

        var saved = CreateImage().Files.Where(file => file.Path.StartsWith(folder, StringComparison.Ordinal)).ToList();

        Assert.Equal(["", "/linked", "/linked/.hidden", "/sites", "/sites/.hidden"], saved.Select(file => file.Path[folder.Length..]));
        Assert.All(saved, file => Assert.Equal(Environment.UserName, file.User));
    }

    [Fact]
    public void A_link_to_its_own_folder_is_named()
    {
        var folder = Directory.CreateDirectory(_paths.InEtc("booth")).FullName;
        File.CreateSymbolicLink($"{folder}/again", folder);

        Assert.NotEmpty(Errors(Passphrase, "create", "--force"));

        Assert.Contains($"{folder}/again leads back", string.Join('\n', _reports.Select(report => report.Text)), StringComparison.Ordinal);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Pacemakers_drop_ins_and_the_files_of_its_variables_are_saved_but_no_other_node_gets_the_private_key()
    {
        string[] shared =
        [
            _paths.InEtc("systemd/system/pacemaker.service.d/order.conf"), _paths.InEtc("systemd/system/corosync.service.d/delay.conf"),
            _paths.InEtc("dlm/dlm.conf"), PathOf("remote key"), PathOf("ca.pem"), PathOf("crl.pem"),
        ];
        string[] own = [PathOf("cert.pem"), PathOf("key.pem")];
        foreach (var file in shared.Concat(own)) HostFile.Write(file, "text");
        HostFile.Write(_paths.InEtc("sysconfig/pacemaker"), $"""
            PCMK_authkey_location="{PathOf("remote key")}"
            PCMK_ca_file={PathOf("ca.pem")}
            PCMK_crl_file={PathOf("crl.pem")}
            PCMK_cert_file={PathOf("cert.pem")}
            PCMK_key_file={PathOf("key.pem")}
            """);

        var image = CreateImage();

        Assert.All(shared.Concat(own), file => Assert.NotNull(image.ContentOf(file)));
        Assert.Equal(shared, shared.Concat(own).Where(file => image.For("other").ContentOf(file) is not null));
    }

    private HostImage CreateImage()
    {
        Create();
        return BackupFile.Read(Archive).Open(Passphrase).Hosts[0];
    }

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private void WriteRing(string name, string otherNode = "") => HostFile.Write(
        _paths.CorosyncConf,
        $"totem {{\n cluster_name: {name}\n}}\n"
        + $"nodelist {{\nnode {{\n ring0_addr: 127.0.0.1\n name: here\n nodeid: 1\n}}\n{otherNode}}}\n");

    private void WriteCib(string properties, string alert = "host/alert.sh") => HostFile.Write(
        Path.Combine(_paths.CibDir, "cib.xml"),
        $"""
        <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
          <crm_config>{properties}</crm_config>
          <nodes><node id="1" uname="here"><instance_attributes id="nodes-1">
            <nvpair id="drained" name="standby" value="on"/><nvpair id="proof" name="mainstay-fence-proven" value="1"/>
          </instance_attributes></node></nodes>
          <resources><primitive id="db" class="ocf" provider="mainstay" type="Dummy">
            <instance_attributes id="set"><nvpair id="pair" name="password" value="lrm://"/></instance_attributes>
          </primitive></resources>
          <constraints><rsc_location id="mainstay-routine-db" rsc="db" node="here" score="1"/></constraints>
          <alerts><alert id="mail" path="{PathOf(alert)}"/></alerts>
        </configuration><status><node_state id="1"/></status></cib>
        """);

    private void RenameDuringEachCollection(string name) => _reports.CollectionChanged += (_, _) =>
    {
        if (_reports is not [.., { Code: "backup-collecting" }]) return;
        var file = Path.Combine(_paths.CibDir, "cib.xml");
        HostFile.Write(file, File.ReadAllText(file).Replace(name, name + "2", StringComparison.Ordinal));
    };

    private void Create() => Succeeds("create", "--force");

    private void Succeeds(string verb, params string[] options) =>
        Assert.True(Errors(Passphrase, verb, options).Count == 0, string.Join('\n', _reports));

    private List<string> Errors(string passphrase, string verb, params string[] options)
    {
        var environment = _paths.Variables.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);
        using var output = new StringWriter();
        using var input = new StringReader(passphrase);
        _reports.Clear();
        var context = new ToolContext(
            "mainstay", output, output, input, environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            ReportSink = _reports,
        };

        var exitCode = ToolRegistry.Run(context, ["backup", verb, Archive, .. options]);

        _output = output.ToString();
        Assert.DoesNotMatch($"{SecretValue}|{Passphrase}", _output + string.Join('\n', _reports));
        var errors = _reports.Where(report => report.Severity == ReportSeverity.Error).ToList();
        Assert.Equal(errors.Count > 0 ? 1 : 0, exitCode);
        return errors.ConvertAll(report => report.Code);
    }
}
