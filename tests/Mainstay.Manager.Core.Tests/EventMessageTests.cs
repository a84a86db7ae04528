using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Reports;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Events have codes and arguments on every member, also where their words come from the coordinator.</summary>
public sealed class EventMessageTests
{
    /// <summary>The events of a member that does not coordinate, replayed from its recording.</summary>
    private static List<Message> EventsOfFollower(string configuration, Action<SimCluster> act)
    {
        var recordings = new Dictionary<string, MemoryStream>(StringComparer.Ordinal);
        var cluster = new SimCluster(3, configuration)
        {
            Recording = node => recordings[node.Name] = new MemoryStream(),
        };
        cluster.StartAll();
        cluster.RunUntilIdle();
        var follower = cluster[1].Core.GetStatus().Coordinator == cluster[1].Name ? cluster[2] : cluster[1];
        act(cluster);
        follower.EndRecording();

        var reader = FlightReader.TryOpen(new MemoryStream(recordings[follower.Name].ToArray()), out _)!;
        var replay = new FlightReplay(reader.Start, new RealPlanner());
        var outputs = reader.ReadSteps().SelectMany(step => replay.Replay(step).Outputs);
        return [.. outputs.OfType<Trace>().Select(trace => trace.Detail)];
    }

    private static IEnumerable<Message> Parts(Message message) =>
        message.Arguments.Select(argument => argument.Message).OfType<Message>().SelectMany(Parts).Prepend(message);

    [Fact]
    public void A_transition_names_its_steps_as_values()
    {
        var events = EventsOfFollower(Configurations.Standard(3), cluster =>
        {
            cluster[3].PowerOff();
            cluster.RunFor(30_000);
        });

        Assert.DoesNotContain(events, message => message.Code == Message.VerbatimCode);
        var steps = events.Where(message => message.Code == "event-transition-begun").SelectMany(Parts).ToList();
        Assert.Contains(steps, step => step.Code == "step-change" && step.ValueOf("resource") == "db");
        var fencing = steps.First(step => step.Code == "step-fence");
        Assert.Equal("Fence (reboot) node3, peer is no longer part of the cluster", fencing.Text);
        Assert.Equal("node3", fencing.ValueOf("node"));
        Assert.Contains(Parts(fencing), part => part.Code == "operation-name-reboot");
        Assert.DoesNotContain(Parts(fencing), part => part.Code == Message.VerbatimCode);
    }

    [Fact]
    public void The_reason_of_a_failed_fencing_has_a_code()
    {
        var withoutNode3 = Configurations.Standard(3).Replace("node1,node2,node3", "node1,node2", StringComparison.Ordinal);
        var events = EventsOfFollower(withoutNode3, cluster =>
        {
            cluster[3].PowerOff();
            cluster.RunUntil(() => cluster[2].Core.GetStatus().FencingTroubles.Count > 0, "the fencing fails");
            Assert.Equal("fence-reason-no-device", cluster[2].Core.GetStatus().FencingTroubles[0].ReasonDetail?.Code);
            cluster.RunFor(1000);
        });

        var failure = events.First(message => message.Code == "event-fencing-failed");
        Assert.Contains(Parts(failure), part => part.Code == "fence-reason-no-device");
    }

    [Fact]
    public void A_transition_of_an_earlier_release_keeps_its_text()
    {
        var command = new TransitionCommand(Id: 4, Base: 0, IsRunning: true, ActionCount: 2, "Start db (node1)");
        Assert.Equal("Transition 4 with 2 actions: Start db (node1)", TransitionText.Begun(command).Text);
    }
}
