using Bunit;
using Mainstay.Web.Parts;

namespace Mainstay.Web.Tests;

public sealed class DatabasePanelTests : RenderingTests
{
    [Theory]
    [InlineData(DatabaseCondition.Protected, "n1", CopyActivity.Replicating, "Switch over: n2")]
    [InlineData(DatabaseCondition.Degraded, "n1", CopyActivity.Held, "Rebuild: n2")]
    [InlineData(DatabaseCondition.Waiting, null, CopyActivity.Held, "Promote and accept the loss: n2")]
    public async Task A_standby_offers_the_one_action_that_fits(
        DatabaseCondition condition, string? primary, CopyActivity activity, string action)
    {
        var copy = new DatabaseCopyView("n2", activity, activity == CopyActivity.Replicating)
        {
            Problem = Message.Verbatim(FileCluster.Markup),
        };
        var database = new DatabaseView("shop", "MySQL", "synchronous", condition, Message.Verbatim(""), [copy]) { Primary = primary };
        await BeginAsync(state => state with { Health = state.Health! with { Databases = [database] } });

        var panel = Render<DatabasePanel>(parameters => parameters.Add(part => part.Among, new HashSet<string?> { "shop" }));

        Assert.Equal(action, Assert.Single(panel.FindAll("tbody button")).GetAttribute("aria-label"));
        Assert.Contains(FileCluster.Markup, panel.Find("tbody").TextContent);
    }

    [Theory]
    [InlineData(true, "protected")]
    [InlineData(false, "can lose commits")]
    [InlineData(null, "unknown")]
    public async Task A_database_is_protected_only_while_its_promise_holds(bool? losesNoCommit, string badge)
    {
        var copy = new DatabaseCopyView("n2", CopyActivity.Replicating, true) { Concerns = [Message.Verbatim(FileCluster.Markup)] };
        var database = new DatabaseView("shop", "MySQL", "synchronous", DatabaseCondition.Protected, Message.Verbatim(""), [copy])
        {
            LosesNoCommit = losesNoCommit,
        };
        await BeginAsync(state => state with { Health = state.Health! with { Databases = [database] } });

        var panel = Render<DatabasePanel>(parameters => parameters.Add(part => part.Among, new HashSet<string?> { "shop" }));

        Assert.EndsWith(badge, panel.Find("[data-copies]").TextContent.Trim(), StringComparison.Ordinal);
        Assert.Contains(FileCluster.Markup, panel.Find("tbody").TextContent);
    }

    [Fact]
    public async Task The_preview_of_an_adoption_shows_its_plan()
    {
        var line = Message.Of("database-plan-copy", $"{"n2":node}: The host has no tables, and gets a copy.");
        var preview = new ChangePreview(
            "0.1", IsPredicted: false, CanTakeBack: false, Moves: [], [ApiReport.Of("info", "remark", line)], "", "", "", "", File: null);
        await BeginAsync();

        var plan = Render<Plan>(parameters => parameters.Add(part => part.Preview, preview));

        Assert.Contains(line.Text, plan.Find(".report.info").TextContent);
    }
}
