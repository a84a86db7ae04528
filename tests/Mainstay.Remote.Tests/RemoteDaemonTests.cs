using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;
using Mainstay.Testing;

namespace Mainstay.Remote.Tests;

public sealed class RemoteDaemonTests
{
    [Theory]
    [InlineData(256)]
    [InlineData(4096)]
    public async Task A_member_with_the_key_runs_agents(int keySize)
    {
        using var daemon = new DaemonUnderTest(keySize);
        await daemon.StartAsync();
        using var member = await daemon.ConnectAsync();

        Assert.Equal(7, await member.RunAsync("monitor"));
        Assert.Equal(0, await member.RunAsync("start"));
        Assert.Equal(0, await member.RunAsync("monitor"));
    }

    [Fact]
    public async Task A_member_learns_the_name_of_the_reload_from_long_and_noisy_meta_data()
    {
        using var daemon = new DaemonUnderTest();
        await File.WriteAllTextAsync(daemon.PathOf("resource.d/test/Thing"), $"""
            #!/bin/sh
            echo a warning >&2
            echo '<resource-agent name="Thing"><version>1.0</version><longdesc>{new string('x', 30_000)}</longdesc>'
            echo '<actions><action name="reload"/></actions></resource-agent>'
            """);
        await daemon.StartAsync();
        using var member = await daemon.ConnectAsync();

        await member.OrderAsync("meta-data");
        var result = await member.UntilAsync(document => document.Text("lrmd_rsc_action") == "meta-data");

        Assert.Equal("reload", ExecutorMessages.ReadReloadAction(result));
    }

    [Fact]
    public async Task A_wrong_key_rubbish_and_silent_clients_leave_the_members_connection_alone()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        using var member = await daemon.ConnectAsync();
        await File.WriteAllTextAsync(daemon.PathOf("other"), "another key");

        var refusal = await Assert.ThrowsAsync<RemoteRefusedException>(
            () => daemon.ConnectAsync(new RemoteSettings { KeyFile = daemon.PathOf("other") }));
        using var rubbish = await daemon.DialAsync();
        await rubbish.SendAsync(RandomNumberGenerator.GetBytes(5000));

        // The daemon resets the oldest silent client to make room. Dialled all at once, one could be reset before its dial returns.
        var silent = new List<Socket>();
        while (silent.Count < 200) silent.Add(await daemon.DialAsync());
        await member.AskAsync(ExecutorMessages.Poke());

        Assert.Contains("both hosts need the same key", refusal.Message, StringComparison.Ordinal);
        Assert.False(member.HasHeard(ExecutorOperations.NewClient));
        using var next = await daemon.ConnectAsync();
        Assert.Equal(7, await next.RunAsync("monitor"));
        silent.ForEach(socket => socket.Dispose());
    }

    [Fact]
    [Suite(Suite.Long)]
    public async Task A_client_that_does_not_read_loses_only_its_own_connection()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        using var stalled = await daemon.ConnectAsync();
        using var member = await daemon.ConnectAsync();

        // Every client is told of each registration, with the resource's name.
        var name = new string('x', 1 << 20);
        for (var count = 0; count < 60; count++) await member.AskAsync(ExecutorMessages.Register(name, new(default, "", "")));

        await daemon.UntilLoggedAsync("the peer does not read what is sent to it");
        Assert.Equal(7, await member.RunAsync("monitor"));
    }

    [Fact]
    public async Task Only_the_member_that_has_connected_last_can_extend_the_promise()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        using var former = await daemon.ConnectAsync();
        former.Send(ExecutorMessages.Check(0));
        Assert.Equal(0, (await former.AskAsync(ExecutorMessages.ExtendPromise(90_000))).Number("lrmd_rc"));

        using var owner = await daemon.ConnectAsync();
        owner.Send(ExecutorMessages.Check(0));
        await owner.AskAsync(ExecutorMessages.Poke());

        Assert.Equal(-1, (await former.AskAsync(ExecutorMessages.ExtendPromise(120_000))).Number("lrmd_rc"));
    }

    [Fact]
    public async Task Monitors_survive_a_takeover_and_end_with_the_last_client()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        var first = await daemon.ConnectAsync();
        await first.RunAsync("start");
        Assert.Equal(0, await first.RunAsync("monitor", intervalMs: 50));

        var second = await daemon.ConnectAsync();
        await first.UntilAsync(document => document.Text(ExecutorMessages.OperationName) == ExecutorOperations.NewClient);
        first.Dispose();
        await daemon.UntilLoggedAsync("has closed its connection");
        File.Delete(daemon.PathOf("running"));

        Assert.Equal(7, (await second.ResultAsync("monitor")).ExitCode);
        Assert.Equal(1, await second.CountMonitorsAsync());
        second.Dispose();
        await daemon.UntilLoggedAsync("has closed its connection");
        using var third = await daemon.ConnectAsync();
        Assert.Equal(0, await third.CountMonitorsAsync());
    }

    [Fact]
    public async Task An_agent_survives_the_daemon_and_the_next_probe_waits_for_it()
    {
        using var daemon = new DaemonUnderTest();
        DaemonUnderTest.Run("mkfifo", daemon.PathOf("began"), daemon.PathOf("gate"));
        await daemon.StartAsync();
        using var first = await daemon.ConnectAsync();
        await first.OrderAsync("start");
        await File.ReadAllTextAsync(daemon.PathOf("began")).WaitAsync(DaemonUnderTest.Patience);

        await daemon.KillAsync();
        await daemon.StartAsync();
        using var second = await daemon.ConnectAsync();
        await second.OrderAsync("monitor");
        DaemonUnderTest.Run("sh", "-c", $"echo go >{daemon.PathOf("gate")}");

        Assert.Equal(0, (await second.ResultAsync("monitor")).ExitCode);
    }

    [Fact]
    public async Task After_a_signal_the_daemon_serves_the_cluster_until_that_closes()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        var member = await daemon.ConnectAsync();

        daemon.Terminate();
        await member.UntilAsync(document => document.Text("lrmd_ipc_op") == "shutdown_req");
        member.Forward(new ProxyMessage(ProxyOperation.ShutdownAccepted, Session: null));

        Assert.Equal(0, await member.RunAsync("stop"));
        member.Dispose();
        Assert.Equal(0, await daemon.EndAsync());
    }

    [Fact]
    [Suite(Suite.Host)]
    public async Task As_the_first_process_of_a_container_the_daemon_loses_no_result_and_stops_in_order()
    {
        string[] launcher = ["unshare", "--pid", "--mount-proc", "--kill-child"];
        using var trial = Process.Start("sh", ["-c", $"{string.Join(' ', launcher)} true 2>/dev/null"]);
        await trial.WaitForExitAsync();
        Assert.SkipUnless(trial.ExitCode == 0, "needs root, to make a namespace of processes");
        using var daemon = new DaemonUnderTest { Launcher = launcher };
        await daemon.StartAsync();
        var member = await daemon.ConnectAsync();

        for (var count = 0; count < 200; count++) Assert.Equal(7, await member.RunAsync("monitor"));
        Assert.True(Directory.Exists(daemon.PathOf("resource-agents")));

        daemon.TerminateChildOfLauncher();
        await member.UntilAsync(document => document.Text("lrmd_ipc_op") == "shutdown_req");
        member.Forward(new ProxyMessage(ProxyOperation.ShutdownAccepted, Session: null));
        member.Dispose();
        Assert.Equal(0, await daemon.EndAsync());
    }

    [Fact]
    public async Task A_daemon_without_a_watchdog_ends_before_it_answers_a_cluster_that_counts_on_one()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync("--watchdog", daemon.PathOf("none"));
        using var member = await daemon.ConnectAsync();

        member.Send(ExecutorMessages.Check(watchdogMs: 30_000));

        await Assert.ThrowsAsync<IOException>(() => member.AskAsync(ExecutorMessages.Poke()));
        Assert.Equal(100, await daemon.EndAsync());
        Assert.Contains("does not exist", await daemon.UntilLoggedAsync("counts on a watchdog"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tool_reaches_the_cluster_through_the_newest_member_and_is_told_when_there_is_none()
    {
        using var daemon = new DaemonUnderTest();
        await daemon.StartAsync();
        var client = new ManagerClient(daemon.PathOf("run/manager.sock"));
        var alone = await Assert.ThrowsAsync<ManagerException>(() => client.GetAttributesAsync("load"));
        Assert.Equal((102, "remote-without-owner"), (alone.Error.Code, alone.Error.Detail?.Code));
        using var earlier = await daemon.ConnectAsync();
        using var member = await daemon.ConnectAsync();

        var asking = client.GetAttributesAsync("load");
        var request = ProxyMessage.Read(await member.UntilAsync(document => document.Text("lrmd_ipc_op") == "request"))!;
        var answer = XElement.Parse("<reply attr_name='load'><node attr_host='r4' attr_value='3'/></reply>");
        member.Forward(new ProxyMessage(ProxyOperation.Response, request.Session) { Number = request.Number, Content = answer });

        Assert.Equal(new AttributeValue("load", "r4", "3", AttributeLifetime.Transient), Assert.Single(await asking));
    }

    [Fact]
    public async Task With_certificates_only_a_member_of_the_same_authority_is_served()
    {
        using var daemon = new DaemonUnderTest();
        var own = Issue(daemon, "own");
        var foreign = Issue(daemon, "foreign") with { Authority = own.Authority };
        daemon.Variables["PCMK_ca_file"] = own.Authority;
        daemon.Variables["PCMK_cert_file"] = own.Certificate;
        daemon.Variables["PCMK_key_file"] = own.Key;
        await daemon.StartAsync();

        await Assert.ThrowsAnyAsync<IOException>(() => daemon.ConnectAsync(new RemoteSettings { Certificates = foreign }));
        await Assert.ThrowsAnyAsync<IOException>(() => daemon.ConnectAsync(daemon.Settings with { Certificates = null }));
        using var member = await daemon.ConnectAsync();
        Assert.Equal(7, await member.RunAsync("monitor"));
    }

    private static CertificateFiles Issue(DaemonUnderTest daemon, string name)
    {
        var (from, until) = (DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        using var authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=authority", authorityKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var authority = request.CreateSelfSigned(from, until);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=host", key, HashAlgorithmName.SHA256).Create(authority, from, until, [1]);

        var files = new CertificateFiles(daemon.PathOf(name + ".ca"), daemon.PathOf(name + ".crt"), daemon.PathOf(name + ".key"), null);
        File.WriteAllText(files.Authority, authority.ExportCertificatePem());
        File.WriteAllText(files.Certificate, certificate.ExportCertificatePem());
        File.WriteAllText(files.Key, key.ExportPkcs8PrivateKeyPem());
        return files;
    }
}
