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

        var panel = Render<DatabasePanel>();

        Assert.Equal(action, Assert.Single(panel.FindAll("tbody button")).GetAttribute("aria-label"));
        Assert.Contains(FileCluster.Markup, panel.Find("tbody").TextContent);
    }
}
