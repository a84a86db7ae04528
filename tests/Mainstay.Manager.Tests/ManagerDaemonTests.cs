using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Mainstay.Platform;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests;

/// <summary>The daemon's parts together in this process: loop, real scheduler, real executor and built-in agents, disk, API, client.</summary>
public sealed class ManagerDaemonTests
{
    private const string Resources = """
        <resources>
          <primitive id="dummy" class="ocf" provider="mainstay" type="Dummy">
            <operations><op id="dummy-monitor" name="monitor" interval="10s" timeout="10s"/></operations>
          </primitive>
        </resources>
        """;

    private const string NoFencing =
        "<cluster_property_set id=\"cib-bootstrap-options\"><nvpair id=\"o\" name=\"stonith-enabled\" value=\"false\"/></cluster_property_set>";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    internal sealed class Host : IAsyncDisposable
    {
        private readonly TemporaryFolder _folder;
        private readonly ManagerDaemon _daemon;
        private readonly LoopbackRing _ring = new();

        public Host(TemporaryFolder folder)
        {
            var arguments = new ManagerArguments { StateDirectory = folder["state"], RunDirectory = folder["run"] };
            Directory.CreateDirectory(arguments.RunDirectory);
            var store = new ConfigurationStore(arguments.StateDirectory, NullLogger.Instance);
            var identity = new ManagerIdentity(1, "node1", Guid.NewGuid().ToString(), "loop");
            _daemon = new ManagerDaemon(
                identity,
                [new ListedNode(1, "node1", 1)],
                arguments,
                store.Load(),
                store,
                _ => Task.FromResult<IRing>(new LoopbackRing()),
                ManagerDaemon.AgentOptionsFor(arguments, "node1", NullLogger.Instance),
                NullLogger.Instance);
            Running = Task.Run(() => _daemon.RunAsync(_ring));
            Client = new ManagerClient(folder["run/manager.sock"]);
            _folder = folder;
        }

        public Task<int> Running { get; }

        public ManagerClient Client { get; }

        /// <summary>A client with the rights of a user.</summary>
        public ManagerClient As(string user) => new(_folder["run/manager.sock"], user);

        public bool HasLeft => _ring.HasLeft;

        public ManagerLoop Loop => _daemon.Loop;

        public void BreakRing() => _ring.Break();

        /// <summary>Polls the API until it answers as wanted; the test's own limit ends a wait in vain.</summary>
        public async Task<ManagerStatus> UntilAsync(Func<ManagerStatus, bool> condition)
        {
            using var limit = new CancellationTokenSource(Limit);
            while (true)
            {
                try
                {
                    var status = await Client.GetStatusAsync(limit.Token);
                    if (condition(status)) return status;
                }
                catch (ManagerException exception) when (exception.Error.Code == ManagerExitCodes.Disconnected)
                {
                    // Not listening yet.
                }

                await Task.Yield();
                limit.Token.ThrowIfCancellationRequested();
            }
        }

        public async Task ConfigureAsync()
        {
            await UntilAsync(status => status.HaveQuorum);
            await ApplyAsync("crm_config", NoFencing);
            await ApplyAsync("resources", Resources);
            Assert.True((await Client.WaitIdleAsync(Limit)).Idle);
        }

        public Task<CibOperationResult> ApplyAsync(string scope, string xml, string? ifVersion = null) => Client.ApplyAsync(
            new CibOperationRequest { Operation = CibOperation.Modify, Scope = scope, Xml = xml, AllowCreate = true, IfVersion = ifVersion });

        public async ValueTask DisposeAsync()
        {
            _daemon.RequestShutdown(isImpatient: true);
            await Running.WaitAsync(Limit);
            await _daemon.DisposeAsync();
        }
    }

    [Fact]
    public async Task A_node_runs_a_configured_resource_and_keeps_the_configuration_over_a_restart()
    {
        using var folder = new TemporaryFolder();
        await using (var host = new Host(folder))
        {
            await host.ConfigureAsync();
            var cib = await host.Client.GetCibAsync();
            Assert.Contains("dummy_monitor_10000", cib, StringComparison.Ordinal);
            Assert.Contains("operation_key=\"dummy_start_0\"", cib, StringComparison.Ordinal);
            Assert.Contains("op-digest=\"f2317cad3d54cec5d7d7aa7d0bf35cf8\"", cib, StringComparison.Ordinal);
            Assert.NotEmpty(await host.Client.GetHistoryAsync());
            var status = await host.Client.GetStatusAsync();
            Assert.Equal("node1", status.Coordinator);
            Assert.False(status.Transition.IsRunning);
        }

        await using var again = new Host(folder);
        await again.UntilAsync(status => status.HaveQuorum);
        Assert.True((await again.Client.WaitIdleAsync(Limit)).Idle);
        Assert.Contains("id=\"dummy\"", await again.Client.GetCibAsync("resources"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_the_flight_recorder_kept_replays_with_the_same_outputs()
    {
        using var folder = new TemporaryFolder();
        await using (var host = new Host(folder))
        {
            await host.ConfigureAsync();
            await host.Client.SetAttributeAsync(new AttributeUpdate { Name = "colour", Value = "blue" });
        }

        await using var stream = File.OpenRead(Assert.Single(Directory.GetFiles(folder["state/flight"])));
        var reader = FlightReader.TryOpen(stream, out _);
        Assert.NotNull(reader);
        var replay = new FlightReplay(reader.Start, new SchedulerPlanner());
        foreach (var step in reader.ReadSteps()) Assert.Null(replay.Replay(step).Difference);
        Assert.Null(reader.Damage);
        Assert.Contains("dummy_monitor_10000", replay.Views.GetCib().ToXml(), StringComparison.Ordinal);
        Assert.Equal("blue", Assert.Single(replay.Views.GetAttributes(), attribute => attribute.Name == "colour").Value);
    }

    [Fact]
    public async Task The_time_line_outlasts_the_flight_recording()
    {
        using var folder = new TemporaryFolder();
        await using (var host = new Host(folder))
        {
            await host.ConfigureAsync();
        }

        Directory.Delete(folder["state/flight"], recursive: true);
        Assert.Equal("dummy", Assert.Single(IncidentFile.Read(folder["state"]).Placements(0, long.MaxValue).Spans).Resource);
    }

    [Fact]
    public async Task Attributes_of_every_lifetime_are_set_read_and_deleted()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        foreach (var lifetime in Enum.GetValues<AttributeLifetime>())
        {
            await host.Client.SetAttributeAsync(new AttributeUpdate { Name = "colour", Value = "blue", Lifetime = lifetime });
            var values = await host.Client.GetAttributesAsync("colour", "node1", lifetime);
            Assert.Equal("blue", Assert.Single(values).Value);
            await host.Client.SetAttributeAsync(new AttributeUpdate { Name = "colour", Value = null, Lifetime = lifetime });
            Assert.Empty(await host.Client.GetAttributesAsync("colour", "node1", lifetime));
        }

        var unknown = await Assert.ThrowsAsync<ManagerException>(() =>
            host.Client.SetAttributeAsync(new AttributeUpdate { Name = "x", Value = "1", Node = "nobody" }));
        Assert.Equal(AnswerCodes.NoSuch, unknown.Error.Code);
    }

    [Fact]
    public async Task Refusals_have_the_exit_code_of_the_reference_and_say_what_to_do()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        var old = await Assert.ThrowsAsync<ManagerException>(() => host.ApplyAsync("resources", Resources, ifVersion: "0.0.0"));
        Assert.Equal(103, old.Error.Code);
        var invalid = await Assert.ThrowsAsync<ManagerException>(() => host.ApplyAsync("resources", "<resources><primitive id=\"1bad\"/></resources>"));
        Assert.Equal(78, invalid.Error.Code);
        Assert.NotEmpty(invalid.Error.Problems);
        var section = await Assert.ThrowsAsync<ManagerException>(() => host.Client.GetCibAsync("nonsense"));
        Assert.Equal(AnswerCodes.NoSuch, section.Error.Code);
        var unforced = await Assert.ThrowsAsync<ManagerException>(() => host.Client.ConfirmFencedAsync("node1", new ConfirmFencedRequest()));
        Assert.Equal(AnswerCodes.Unsafe, unforced.Error.Code);
        var resource = await Assert.ThrowsAsync<ManagerException>(() => host.Client.CleanupAsync(new CleanupRequest { Resource = "nothing" }));
        Assert.Equal(AnswerCodes.NoSuch, resource.Error.Code);
    }

    [Fact]
    public async Task Refresh_probes_again_and_events_tell_of_it()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        using var limit = new CancellationTokenSource(Limit);
        await using var events = host.Client.EventsAsync(limit.Token).GetAsyncEnumerator(limit.Token);
        var next = events.MoveNextAsync();
        var result = await host.Client.RefreshAsync(new CleanupRequest { Resource = "dummy" });
        Assert.Equal(new CleanedResource("dummy", "node1"), Assert.Single(result.Items));
        Assert.True(await next);
        Assert.Equal(events.Current.Text, events.Current.Detail?.Text);
        Assert.StartsWith("event-", events.Current.Detail?.Code, StringComparison.Ordinal);
        Assert.NotEmpty(events.Current.Detail!.Arguments);
        Assert.Equal("info", events.Current.Severity);
        Assert.True((await host.Client.WaitIdleAsync(Limit)).Idle);
        Assert.Contains("dummy_monitor_10000", await host.Client.GetCibAsync("status"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_cib_for_predictions_has_the_schedulers_view_of_the_nodes()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        Assert.Matches("crmd=\"online\"", await host.Client.GetCibAsync());
        Assert.Matches("crmd=\"[0-9]+\"", await host.Client.GetPredictionCibAsync());
    }

    [Fact]
    public async Task The_brief_cib_lacks_only_the_probes_that_have_found_nothing()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        await host.Client.ApplyAsync(new CibOperationRequest
        {
            Operation = CibOperation.Create,
            Scope = "resources",
            Xml = "<primitive id='idle' class='ocf' provider='mainstay' type='Dummy'><meta_attributes id='m'>"
                + "<nvpair id='r' name='target-role' value='Stopped'/></meta_attributes></primitive>",
        });
        Assert.True((await host.Client.WaitIdleAsync(Limit)).Idle);
        var whole = XDocument.Parse(await host.Client.GetCibAsync());
        Assert.Equal(["dummy", "idle"], whole.Descendants("lrm_resource").Select(history => (string?)history.Attribute("id")));
        whole.Descendants("lrm_resource").Last().Remove();
        Assert.Equal(whole.ToString(), XDocument.Parse(await host.Client.GetBriefCibAsync()).ToString());
    }

    [Fact]
    public async Task An_orderly_shutdown_stops_the_resources_and_ends_with_0()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        Assert.NotEmpty(Directory.EnumerateFiles(folder["run/agents"], "*dummy*", SearchOption.AllDirectories));
        Assert.Equal(LeftServicesCause.Unfinished, LeftServices.Read(folder["run"])?.Cause);
        await host.Client.ShutdownAsync();
        Assert.Equal(0, await host.Running.WaitAsync(Limit));
        Assert.Empty(Directory.EnumerateFiles(folder["run/agents"], "*dummy*", SearchOption.AllDirectories));
        Assert.Null(LeftServices.Read(folder["run"]));
    }

    [Fact]
    public async Task When_the_ring_daemon_dies_the_manager_says_so_and_joins_again()
    {
        using var folder = new TemporaryFolder();
        await using var host = new Host(folder);
        await host.ConfigureAsync();
        host.BreakRing();
        await host.UntilAsync(status => status.Replica == "member" && status.HaveQuorum);
        Assert.True((await host.Client.WaitIdleAsync(Limit)).Idle);
        Assert.Contains("dummy_monitor_10000", await host.Client.GetCibAsync("status"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_second_manager_in_the_same_run_directory_is_refused()
    {
        using var folder = new TemporaryFolder();
        using var first = ManagerLock.TryTake(folder.Path);
        Assert.NotNull(first);
        Assert.Null(ManagerLock.TryTake(folder.Path));
    }

    [Fact]
    public async Task A_manager_that_does_not_run_is_reported_as_such()
    {
        using var folder = new TemporaryFolder();
        var client = new ManagerClient(folder["nothing.sock"]);
        var error = await Assert.ThrowsAsync<ManagerException>(() => client.GetStatusAsync());
        Assert.Equal(ManagerExitCodes.Disconnected, error.Error.Code);
        Assert.Contains("nothing.sock", error.Message, StringComparison.Ordinal);
    }
}
