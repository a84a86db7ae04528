using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Tests;

/// <summary>What a node remembers of a resource that a cleanup has forgotten.</summary>
public sealed class ParameterMemoryTests
{
    private readonly ParameterMemory _memory = new();

    public ParameterMemoryTests()
    {
        Complete("start", OcfExitCode.Success, port: "80");
        _memory.AwaitProbe("web");
    }

    [Fact]
    public void It_is_listed_for_the_next_manager_but_a_stop_takes_the_new_parameters()
    {
        Assert.Equal([new("port", "80")], Assert.Single(_memory.ListStarted()).Parameters);
        Assert.Equal("81", _memory.For(Action("stop", port: "81"))["port"]);
    }

    [Fact]
    public void An_empty_probe_ends_the_entry()
    {
        Complete("monitor", OcfExitCode.NotRunning, port: "81");

        Assert.Empty(_memory.ListStarted());
    }

    [Fact]
    public void A_probe_that_finds_it_gives_the_parameters_of_its_stop()
    {
        Complete("monitor", OcfExitCode.Success, port: "81");

        Assert.Equal("81", _memory.For(Action("stop", port: "82"))["port"]);
    }

    [Fact]
    public void A_failed_start_is_listed_because_parts_of_the_service_may_run()
    {
        Complete("stop", OcfExitCode.Success, port: "80");
        Complete("start", exitCode: 1, port: "81");

        Assert.Single(_memory.ListStarted());
        Assert.Equal("82", _memory.For(Action("stop", port: "82"))["port"]);
    }

    private static ResourceAction Action(string name, string port) =>
        QueueDriver.Action("web", name) with { Parameters = new Dictionary<string, string> { ["port"] = port } };

    private void Complete(string name, int exitCode, string port)
    {
        var action = Action(name, port);
        _memory.Observe(action, action.Parameters, exitCode, ExecutionStatus.Done);
    }
}
