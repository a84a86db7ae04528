using System.Text;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tests.Routines;
using Mainstay.Hosts;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Commands that change hosts, while process 7 on n1 restarts n2.</summary>
[Suite(Suite.Long)]
public sealed class RunningRoutineTests : IDisposable
{
    private const string Refusal = "'cluster rolling restart' is working on n2.*rolling abort.*--force";
    private const string DriverFile = "/proc/7/stat";

    private readonly AskedHosts _hosts = new();

    public RunningRoutineTests()
    {
        _hosts.Agent.Answers[DriverFile] = Encode("7 (mainstay) S " + string.Join(' ', Enumerable.Range(1, 30)));
        _hosts.Agent.Answers["boot_id"] = Encode("boot");
        Store("Running");
    }

    public void Dispose() => _hosts.Dispose();

    [Theory]
    [InlineData("pcs cluster stop n3")]
    [InlineData("pcs cluster stop --all")]
    [InlineData("pcs cluster disable n3")]
    [InlineData("pcs cluster destroy --all")]
    [InlineData("pcs cluster node add n4 addr=127.0.0.4")]
    [InlineData("pcs cluster node remove n3")]
    [InlineData("pcs cluster link add n1=127.0.1.1 n2=127.0.1.2 n3=127.0.1.3")]
    [InlineData("pcs cluster authkey corosync")]
    [InlineData("pcs cluster config update totem token=5000")]
    [InlineData("pcs cluster sync")]
    [InlineData("pcs host deauth n3")]
    [InlineData("mainstay stonith watchdog test n3 --yes")]
    [InlineData("crm cluster stop n3")]
    [InlineData("crm cluster restart n3")]
    [InlineData("crm cluster remove -y n3")]
    [InlineData("crm corosync set totem.token 5000")]
    [InlineData("crm corosync push")]
    public void A_change_is_refused_before_it_claims_or_touches_a_host(string line)
    {
        Assert.Matches(Refusal, _hosts.Run(line, exitCode: 1));

        Assert.All(_hosts.Agent.Calls, call => Assert.StartsWith("/remote/mainstay_get_path", call, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("pcs cluster stop n3 --force", 1)]
    [InlineData("crm --force cluster stop n3", 1)]
    [InlineData("pcs cluster start n3", 0)]
    public void A_start_passes_and_a_forced_change_warns_once(string line, int warnings) =>
        Assert.Equal(warnings, _hosts.Run(line, exitCode: 0).AsSpan().Count("is working on"));

    [Theory]
    [InlineData("Finished", "boot")]
    [InlineData("Aborted", "boot")]
    [InlineData("Stopped", "boot")]
    [InlineData("Running", "a later boot")]
    [InlineData("Running", null)]
    public void A_stored_record_without_a_living_driver_blocks_nothing(string state, string? boot)
    {
        Store(state);
        _hosts.Agent.Answers["boot_id"] = boot is null ? null : Encode(boot);

        Assert.DoesNotContain("Warning", _hosts.Run("pcs cluster stop n3", exitCode: 0), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("true", 1, Refusal)]
    [InlineData("false", 0, "is unfinished at n2")]
    public void A_driver_that_cannot_be_asked_counts_while_its_node_is_online(string isOnline, int exitCode, string expected)
    {
        Store("Finished");
        _hosts.Agent.Answers[DriverFile] = null;
        using var manager = new FakeManager();
        manager.Answer("GET /v1/cib?scope=crm_config", Properties("Running"));
        manager.Answer("GET /v1/status", $$"""
            {"node":"desk","replica":"member","cibVersion":"0.1.0","nodes":[{"name":"n1","online":{{isOnline}} }]}
            """);
        File.CreateSymbolicLink(_hosts.Paths.ManagerSocket, manager.SocketPath);

        Assert.Matches(expected, _hosts.Run("pcs cluster stop n3", exitCode));
    }

    [Fact]
    public void A_routine_takes_no_step_during_another_command()
    {
        var cluster = new PlayedCluster { Stopping = "n3" };
        cluster.Expect(1, "cluster rolling restart n2", "n3 is being stopped");

        cluster.Stopping = null;
        cluster.IsClaimed = node => node == "n3";
        cluster.Expect(1, "cluster rolling restart n2 --force", "n3: busy with");

        // The keys are shared after the first check, and before the record is stored.
        cluster.IsClaimed = _ => !cluster.Keys.IsEmpty;
        cluster.Expect(1, "cluster rolling restart n2", "the work has stopped");
        cluster.Expect(1, "cluster rolling resume", "busy with");
        Assert.Empty(cluster.Deeds);

        cluster.IsClaimed = _ => false;
        cluster.Expect(0, "cluster rolling resume", "has finished");
    }

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static string Properties(string state) => $$"""
        <crm_config><cluster_property_set id="mainstay-routine"><nvpair id="record" name="mainstay-routine" value=
          '{"kind":"Restart","state":"{{state}}","driver":{"node":"n1","process":7,"birth":"boot/19"},"nodes":["n2"],"limitSeconds":9}'/>
        </cluster_property_set></crm_config>
        """;

    private void Store(string state) => HostFile.Write(Path.Combine(_hosts.Paths.CibDir, "cib.xml"), $"""
        <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
          <configuration>{Properties(state)}<nodes/><resources/><constraints/></configuration><status/>
        </cib>
        """);
}
