using Mainstay.Agents.Fencing;
using Mainstay.Testing;

namespace Mainstay.Agents.Tests;

/// <summary>The executor and the fencer open the files of every earlier release.</summary>
public sealed class StoredSampleTests
{
    [Fact]
    public void The_started_resources_open_with_their_agents()
    {
        var store = new ParameterStore(StoredSample.PathOf("0.4.0/run/parameters.json"), Assert.Fail);

        var started = store.Memory.ListStarted().ToList();

        Assert.Equal(["stonith:fence_lab", "ocf:mainstay:PostgreSQL"], started.Select(resource => resource.Agent.ToString()));
        Assert.Equal("5432", started[1].Parameters["port"]);
    }

    [Fact]
    public void The_ban_of_an_address_opens()
    {
        var store = new ParameterStore(StoredSample.PathOf("0.4.0/run/address-bans.json"), Assert.Fail);

        var (resource, parameters) = Assert.Single(store.Memory.Resources);

        Assert.Equal(("spare", "192.0.2.1"), (resource, parameters["ip"]));
    }

    [Fact]
    public void The_durations_of_fencings_open()
    {
        using var sample = new StoredSample("0.4.0/node1/fence-times.json");

        var (device, run) = Assert.Single(new FenceTimes(sample.Folder).Read());

        Assert.Equal(("fence", "fence_lab", 315, 1798864117570), (device, run.Agent, run.SlowestMs, run.Time));
    }
}
