using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Scheduler;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What becomes of a plan's last actions once another plan has taken its place.</summary>
public sealed class TransitionEngineTests
{
    private const int Completing = Score.InfinityValue;

    private readonly ReplicatedState _state;
    private readonly TransitionEngine _engine = new();

    public TransitionEngineTests()
    {
        var cluster = new SimCluster(1, Configurations.Standard(1));
        cluster.StartAll();
        cluster.RunUntilIdle();
        _state = cluster[1].Core.State!;
    }

    [Fact]
    public void A_plan_that_was_given_up_completes_what_it_began_while_the_family_is_held_for_it()
    {
        Begin(Action(1, "db", "stop"), Action(2, "db", "notify", Completing, 1));
        Assert.Equal(["db_stop_0"], Fire());
        Begin(Action(1, "db", "start"));
        Assert.Empty(Fire());
        End("db_stop_0");
        Assert.Equal(["db_notify_0"], FireGivenUp());
    }

    [Fact]
    public void A_promotion_waits_for_the_probes_of_its_own_resource_only()
    {
        Begin(Action(1, "db:0", "monitor"), Action(2, "db:1", "promote"), Action(3, "cache", "promote"));
        Assert.Equal(["db:0_monitor_0", "cache_promote_0"], Fire());
        End("db:0_monitor_0");
        Assert.Equal(["db:1_promote_0"], Fire());
    }

    [Fact]
    public void A_promotion_does_not_wait_for_a_probe_that_waits_for_it()
    {
        Begin(Action(1, "db:1", "promote"), Action(2, "web", "start", 0, 1), Action(3, "db:0", "monitor", 0, 2));
        Assert.Equal(["db:1_promote_0"], Fire());
    }

    [Fact]
    public void What_another_plan_has_begun_to_complete_is_not_completed_twice()
    {
        // The notification waits for another family too, and by then the next plan has sent its own.
        Begin(Action(1, "db", "stop"), Action(2, "web", "stop"), Action(3, "db", "notify", Completing, 1, 2));
        Assert.Equal(["db_stop_0", "web_stop_0"], Fire());
        End("db_stop_0");
        Assert.Empty(FireGivenUp());
        Begin(Action(1, "db", "notify"));
        Assert.Equal(["db_notify_0"], Fire());
        Begin();
        End("web_stop_0");
        Assert.Empty(FireGivenUp());
    }

    [Fact]
    public void A_plan_whose_last_action_ends_together_with_news_still_notifies_and_begins_nothing()
    {
        Begin(Action(1, "db", "stop"), Action(2, "db", "notify", Completing, 1), Action(3, "web", "start", 0, 1));
        Assert.Equal(["db_stop_0"], Fire());
        End("db_stop_0");
        Assert.Equal(["db_notify_0"], FireGivenUp(isPlanDue: true));
    }

    [Fact]
    public void Two_clones_that_announce_in_turn_are_both_promoted()
    {
        Synapse[] db = [Announcement(1, "db", "node1"), Action(2, "db", "promote", 0, 1)];
        Synapse[] cache = [Announcement(3, "cache", "node1"), Action(4, "cache", "promote", 0, 3)];
        Begin(db);
        Assert.Equal(["db_notify_0"], Fire());
        Begin([.. db, .. cache]);
        Assert.Equal(["cache_notify_0"], Fire());

        // Each clone is released while the other is busy, and each release makes a new plan.
        Assert.Equal(["db_notify_0"], EndAndPlan("db_notify_0"));
        Assert.Equal(["cache_notify_0"], EndAndPlan("cache_notify_0"));
        Assert.Equal(["db_promote_0"], EndAndPlan("db_notify_0"));
        Assert.Equal(["cache_promote_0"], EndAndPlan("cache_notify_0"));

        List<string> EndAndPlan(string key)
        {
            End(key);
            Begin([.. db, .. cache]);
            return Fire();
        }
    }

    [Fact]
    public void An_announcement_is_sent_again_when_it_says_something_else()
    {
        Announce();
        Begin(Announcement(1, "db", "node2"), Action(2, "db", "promote", 0, 1));
        Assert.Equal(["db_notify_0"], Fire());
    }

    [Fact]
    public void An_announcement_is_sent_again_after_a_plan_without_it()
    {
        Announce();
        Begin();
        Begin(Announcement(1, "db", "node1"), Action(2, "db", "promote", 0, 1));
        Assert.Equal(["db_notify_0"], Fire());
    }

    [Fact]
    public void An_announcement_is_sent_again_for_the_next_attempt()
    {
        Announce();
        Assert.Equal(["db_promote_0"], Fire());
        End("db_promote_0");
        Begin(Announcement(1, "db", "node1"), Action(2, "db", "promote", 0, 1));
        Assert.Equal(["db_notify_0"], Fire());
    }

    /// <summary>Two plans send the same announcement, after which no further plan repeats it.</summary>
    private void Announce()
    {
        for (var plan = 0; plan < 2; plan++)
        {
            Begin(Announcement(1, "db", "node1"), Action(2, "db", "promote", 0, 1));
            Assert.Equal(["db_notify_0"], Fire());
            End("db_notify_0");
        }
    }

    private static Synapse Announcement(int id, string resource, string promotedNode) => Action(
        id, resource, "notify", 0, [], [new("CRM_meta_notify_type", "pre"), new("CRM_meta_notify_promote_uname", promotedNode)]);

    private static Synapse Action(int id, string resource, string task, int priority = 0, params int[] inputs) =>
        Action(id, resource, task, priority, inputs, []);

    private static Synapse Action(int id, string resource, string task, int priority, int[] inputs, KeyValuePair<string, string>[] attributes) => new()
    {
        Id = id - 1,
        Priority = priority,
        Inputs = inputs,
        Actions =
        [
            new GraphAction
            {
                Id = id,
                Kind = GraphActionKind.ResourceOperation,
                Task = task,
                Key = $"{resource}_{task}_0",
                NodeName = "node1",
                NodeId = "1",
                Resource = new GraphResource(resource, null, "ocf", "heartbeat", "Dummy"),
                Attributes = attributes,
            },
        ],
    };

    private void Begin(params Synapse[] synapses) =>
        _engine.Begin(_state, new TransitionGraph { Synapses = synapses }, "coordinator", nowMs: 0);

    private List<string> Fire() => Deliver(_engine.Fire(_state, Policy(), wallMs: 0));

    private List<string> FireGivenUp(bool isPlanDue = false) => Deliver(_engine.FireGivenUp(_state, Policy(), isPlanDue, wallMs: 0));

    private FiringPolicy Policy() =>
        new(ClusterOptions.Read(_state.Configuration, new CibDateTime(0)), isStartGrace: false, [], []);

    private List<string> Deliver(List<Command> commands)
    {
        foreach (var command in commands) _state.Apply(sender: 1, command, []);
        return [.. commands.OfType<DispatchCommand>().SelectMany(dispatch => dispatch.Actions).Select(action => action.Key)];
    }

    private void End(string key)
    {
        var action = _state.Data.InFlight.Values.Single(action => action.Key == key);
        _state.Data.InFlight.Remove(action.TransitionKey);
        _engine.OnActionEnded(action.TransitionKey, isSuccess: true);
    }
}
