using System.Text;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>Each way to change the configuration reports what has become of the actions.</summary>
public sealed class ChangeOutcomeTests : IDisposable
{
    private const string Dummy = "{'agent':'ocf:heartbeat:Dummy'}";
    private const string FailingStart = "c_start_0@n3=6";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resources/c", "started")]
    [InlineData("resources/c?noWait", "stopped")]
    public void A_put_waits_for_the_start_unless_told_otherwise(string path, string state)
    {
        RunCluster();

        _api.Put(path, Dummy);

        Assert.Equal(state, StateOf("c"));
    }

    [Fact]
    public void A_put_whose_start_fails_says_that_it_is_stored()
    {
        RunCluster(FailingStart);

        var reports = Assert.Throws<ApiException>(() => _api.Put("resources/c", Dummy)).Problem.Reports;

        Assert.Equal(["actions-failed", "operation-failed", "stored"], reports.Select(report => report.Code));
        Assert.Equal(_api.VersionOf("resources/c"), reports[^1].Parameters["version"]);
    }

    [Fact]
    public void A_delete_fails_if_a_dependant_does_not_start_again()
    {
        RunCluster("b_start_0@n2=6");

        var reports = Assert.Throws<ApiException>(() => _api.Delete("resources/a")).Problem.Reports;

        Assert.Equal(["actions-failed", "operation-failed", "stored"], reports.Select(report => report.Code));
    }

    [Theory]
    [InlineData(null, TaskStates.Succeeded)]
    [InlineData(FailingStart, TaskStates.Failed)]
    public void A_trial_is_kept_before_its_actions_and_ends_with_them(string? failing, string state)
    {
        RunCluster(failing);

        var task = Try("resource create c Dummy", WorkOrder.Keep);

        Assert.Equal(state, task.State);
        Assert.Contains(task.Reports, report => report.Code == ApiCodes.Kept);
        Assert.Equal(failing is null, StateOf("c") == "started");
    }

    [Fact]
    public void A_plain_confirmation_ends_the_task_at_once()
    {
        RunCluster(FailingStart);
        var change = PreviewTests.Change("resource create c Dummy") with { TakeBackAfter = 600 };

        Assert.Equal(TaskStates.Succeeded, _api.Start(change, () => WorkOrder.Keep).State);
    }

    [Fact]
    public void A_dependant_that_waits_fails_only_the_change_that_should_start_it()
    {
        RunCluster();
        Start("resource create c Dummy; constraint order g then c; constraint location c prefers n3");

        var disabling = Start("resource disable g");
        Assert.Equal(TaskStates.Succeeded, disabling.State);
        Assert.Equal("not-running", disabling.Reports[^1].Code);
        Assert.Equal(TaskStates.Succeeded, Start("node standby n3").State);
        Assert.Equal(TaskStates.Succeeded, Start("node unstandby n3").State);
        Assert.Equal(TaskStates.Failed, Start("resource create d Dummy; constraint order g then d").State);

        RunCluster(FailingStart);
        Assert.Contains(Start("resource enable g").Reports, report => report.Code == "operation-failed");
    }

    [Fact]
    public void Apply_fails_with_the_start_that_it_has_caused()
    {
        RunCluster(FailingStart);

        Assert.Equal(1, _api.Run(["apply", _api.Write(Encoding.UTF8.GetBytes("primitive c ocf:heartbeat:Dummy"))]));
        Assert.Contains("not all of its actions have succeeded", _api.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Undo_fails_with_the_start_that_it_has_caused()
    {
        RunCluster("b_start_0@n2=6");
        Start("property set batch-limit=3");
        var revision = Start("resource disable b").Version!;

        Assert.Equal(1, _api.Run(["undo", revision, "--yes"]));
        Assert.Contains("not all of its actions have succeeded", _api.Error, StringComparison.Ordinal);
    }

    private void RunCluster(string? failing = null) => _api.Cluster = new BusyCluster(_api) { Failing = failing };

    private string StateOf(string id) => _api.Get<ResourceView>("resource", ("name", id)).State;

    private TaskView Start(string change) => _api.Start(PreviewTests.Change(change));

    private TaskView Try(string change, string verdict) =>
        _api.Start(PreviewTests.Change(change) with { TakeBackAfter = 600, WaitAfterKeep = true }, () => verdict);
}
