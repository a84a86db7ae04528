using Bunit;
using Mainstay.Cli.Api;
using Mainstay.Web.Forms;
using Mainstay.Web.Summaries;
using Microsoft.Extensions.DependencyInjection;
using Radzen;

namespace Mainstay.Web.Tests;

/// <summary>What the preview says of changes that move little or nothing.</summary>
public sealed class SafetyVerdictTests : RenderingTests
{
    [Theory]
    [InlineData("property set stonith-enabled=false", "error", "Fencing is off")]
    [InlineData("property set maintenance-mode=true", "warning", "nothing is recovered")]
    [InlineData("property set no-quorum-policy=ignore", "warning", "both sides")]
    [InlineData("acl enable", "warning", "without an ACL role loses access")]
    [InlineData("resource unmanage g", "warning", "does not manage g")]
    [InlineData("constraint location g avoids n1", "warning", "g would no longer survive the loss of n2")]
    public async Task A_change_that_takes_a_protection_away_says_so(string command, string tone, string risk)
    {
        await BeginAsync();
        var dialog = Dialog(ChangeForm.Of("Act", [.. RemoteTools.Change(command.Split(' ')).Steps!]));
        Assert.Contains("rz-danger", ApplyButton(dialog).ClassList);
        Assert.Contains("less safe", dialog.Find($"[data-verdict={tone}]").TextContent);
        Assert.Contains(risk, dialog.Markup);
    }

    [Fact]
    public async Task A_reversed_order_is_a_risk()
    {
        Cluster.Apply("primitive c ocf:mainstay:Dummy\norder first Mandatory: g c");

        var preview = await Cluster.Client.PreviewAsync(new() { Text = "order first Mandatory: c g", CompareSafety = true });

        Assert.Contains(preview.Safety!.Risks, risk => risk.Detail?.Code == "safety-constraint-redirected");
    }

    [Fact]
    public async Task A_harmless_change_is_green()
    {
        await BeginAsync();
        var dialog = Dialog(ChangeForm.Of("Act", ChangeStep.Of("node attribute", "n1", "room=2")));
        Assert.DoesNotContain("rz-danger", ApplyButton(dialog).ClassList);
        Assert.Contains("Nothing will start", dialog.Find("[data-verdict=good]").TextContent);
    }

    [Fact]
    public async Task Ungroup_lists_what_it_deletes()
    {
        Cluster.Apply("primitive c ocf:mainstay:Dummy\norder first Mandatory: g c\ntag all g c");
        await BeginAsync();
        var dialog =
            Dialog(ResourceForms.Dissolve("Ungroup", Visitor.Feed.State.Resources.First(item => item.Id == "g")));
        Assert.Equal("Ungroup: g", ApplyButton(dialog).TextContent.Trim());
        Assert.Matches("constraint first will be deleted.*g will be removed from all", dialog.Find("[data-deletions]").TextContent);
        Assert.Empty(dialog.FindAll("[data-verdict=good]"));
    }

    [Theory]
    [InlineData("mainstay:Address params ip=192.0.2.1", "clone-repeats-address")]
    [InlineData("heartbeat:Filesystem params device=/dev/x directory=/x fstype=ext4", "clone-mounts-local-file-system")]
    [InlineData("heartbeat:Filesystem params device=/dev/x directory=/x fstype=gfs2", null)]
    public async Task A_clone_of_what_may_run_only_once_is_a_risk(string definition, string? code)
    {
        var text = $"primitive c ocf:{definition}\nclone everywhere c";
        var preview = await Cluster.Client.PreviewAsync(new() { Text = text, Force = true, CompareSafety = true });
        Assert.Equal(code, preview.Safety!.Risks.SingleOrDefault(risk => risk.Code == "risky-setting")?.Detail!.Code);
    }

    [Fact]
    public async Task A_move_that_only_spreads_the_load_is_marked_and_can_be_prevented()
    {
        Cluster.Do("constraint", "delete", "home", "racks");
        await BeginAsync();
        var dialog = Dialog(ChangeForm.Of("Act", ChangeStep.Of("constraint location", "power", "prefers", "n2")));
        Assert.Contains("g would move only", dialog.WaitForElement("[data-needless]").TextContent);
        Assert.DoesNotContain("needless", dialog.Find("[data-plan=power]").TextContent);
        await Button(dialog, "Also set a default stickiness").ClickAsync();
        Assert.Equal("power", Assert.Single(dialog.FindAll("[data-plan]")).GetAttribute("data-plan"));
    }

    [Theory]
    [InlineData("stop n3", "db loses 1 of 3 instances.")]
    [InlineData("stop n1,promote n2", "The primary of db moves from n1 to n2. db loses 1 of 3 instances.")]
    [InlineData("demote n1", "db loses its primary on n1.")]
    [InlineData("stop n1,stop n2,stop n3", "The cluster will stop db.")]
    public void A_clone_stops_only_with_its_last_instance(string actions, string answer)
    {
        var moves = actions.Split(',').Select(action => action.Split(' '))
            .Select(words => new PlannedMove(words[0], "server", words[1], null, false, []) { Service = "db" });
        var clone = new ResourceView("db", "promotable", null, null, "started", true, ["n1", "n2", "n3"], ["n1"]);
        var preview = new ChangePreview("0.1", true, false, [.. moves], [], "", "", "", "", null);
        Assert.Equal(answer, new PlanVerdict(preview, Visitor.Words) { Present = new([clone]) }.OfChange().Answer);
    }

    [Theory]
    [InlineData(true, null, "shop", "It is unknown how old the copy on n2 is")]
    [InlineData(false, 30, "n2", "The copy on n2 is at least 30 s old.")]
    public async Task An_act_that_loses_data_is_red_and_needs_a_typed_name(bool promotes, int? lag, string name, string age)
    {
        await BeginAsync();
        var copy = new DatabaseCopyView("n2", CopyActivity.Waiting, IsCandidate: false) { LagSeconds = lag };
        var database = new DatabaseView("shop", "MySQL", "synchronous", DatabaseCondition.Waiting, Message.Verbatim("It waits."), [copy]);
        var forms = new DatabaseForms(Visitor.Words, Visitor.Feed.State);

        var dialog = Dialog(promotes ? forms.Promote(database, "n2") : forms.Rebuild(database, "n2"));

        Assert.True(ApplyButton(dialog).HasAttribute("disabled"));
        Assert.Single(dialog.FindAll("[data-verdict=error]"));
        Assert.Contains(age, dialog.Find("[data-outline]").TextContent);
        await Input(dialog, $"Type {name} to confirm").InputAsync("n1");
        Assert.True(ApplyButton(dialog).HasAttribute("disabled"));
        await Input(dialog, $"Type {name} to confirm").InputAsync(name);
        Assert.False(ApplyButton(dialog).HasAttribute("disabled"));
    }

    [Theory]
    [InlineData("a_stop_0", true)]
    [InlineData("a_start_0", false)]
    public async Task A_clean_up_needs_a_typed_name_after_a_failed_stop(string operation, bool needsName)
    {
        var failure = Finding("operation-failed", HealthSeverity.Warning, Message.Verbatim("")) with { Resource = "a" };
        failure = failure with { Subject = operation };
        await BeginAsync(state => state with { Health = state.Health! with { Findings = [failure] } });
        var state = Visitor.Feed.State;
        var selection = state.Resources.Where(resource => resource.Parent is null).ToList();

        var form = new ResourceForms(Visitor.Words, state).Command("Clean up", "cleanup", selection);

        Assert.Equal(needsName ? ["g"] : [], form.NamesToType?.Invoke(form.Initial) ?? []);
        Assert.Equal(needsName, new Offers(Visitor).For(failure)!.IsDangerous);
    }

    [Fact]
    public async Task The_way_out_of_a_failed_stop_needs_a_typed_name()
    {
        await BeginAsync();
        var way = new WayOut(WayOutKind.CleanUp, Message.Verbatim(""), "") { Resource = "a", IsDangerous = true };
        ChangeForm? opened = null;
        Services.GetRequiredService<DialogService>().OnOpen += (_, _, parameters, _) =>
            opened = (ChangeForm?)((Dictionary<string, object?>)parameters[nameof(Parts.Guarded.Parameters)]!)["Form"];

        _ = new Offers(Visitor).For(way)!.Open();

        Assert.Equal(["a"], opened!.NamesToType!(opened.Initial));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task A_blocked_action_is_listed_only_if_the_change_was_predicted(bool isPredicted, int rows)
    {
        await BeginAsync();
        var stop = new PlannedMove("stop", "a", "n2", null, IsBlocked: true, []);
        var preview = new ChangePreview("0.1", isPredicted, false, [stop], [], "", "", "", "", null);

        var plan = Render<Parts.Plan>(parameters => parameters.Add(part => part.Preview, preview));

        Assert.Equal(rows, plan.FindAll("[data-plan]").Count);
    }

    [Theory]
    [InlineData(false, 2, "quorum expected-votes 1")]
    [InlineData(true, 1, "quorum unblock")]
    [InlineData(true, 2, "quorum unblock")]
    public async Task The_way_out_of_a_lost_quorum_fits_the_ring(bool waitsForAll, uint needed, string commands)
    {
        await BeginAsync();
        var ring =
            new NetworkView("knet", false, 1, needed, 2, [new("n1", 1, false)], []) { IsWaitingForAll = waitsForAll };
        var form = new HostForms(Visitor.Words, Visitor.Feed.State).ContinueWithoutQuorum(ring);
        var steps =
            form.Change(form.Initial).Steps!.Select(step => string.Join(' ', step.Arguments!.Prepend(step.Command)));
        Assert.Equal(commands, string.Join(", ", steps));
        Assert.Equal(["n2"], form.NamesToType!(form.Initial));
    }
}
