using Bunit;
using Mainstay.Hosts.Calls;
using Mainstay.Web.Frame;
using Mainstay.Web.Pages;
using Mainstay.Web.Parts;
using Mainstay.Web.Summaries;
using Microsoft.AspNetCore.Components;

namespace Mainstay.Web.Tests;

public sealed class PageTests : RenderingTests
{
    [Fact]
    public async Task The_band_folds_its_findings_and_never_offers_to_confirm_a_running_node()
    {
        var finding = Finding("fencing-fails", HealthSeverity.Critical, Message.Verbatim("detail"));
        WayOut[] ways =
        [
            new(WayOutKind.TestDevice, Message.Verbatim("test"), "first") { Resource = "power" },
            new(WayOutKind.ConfirmOff, Message.Verbatim("confirm"), "second") { Node = "n2" },
        ];
        var emergency =
            new Emergency(Message.Verbatim(FileCluster.Markup), Message.Verbatim("wait"), ways, [finding.Key]);
        await BeginAsync(state =>
            state with { Health = state.Health! with { Findings = [finding], Emergency = emergency } });
        var band = Render<EmergencyBand>();
        Assert.Equal(FileCluster.Markup, band.Find("strong").TextContent);
        Assert.Equal(["Test the device", "Show the fencing"], band.FindAll("button").Select(button => button.TextContent.Trim()));
        Assert.Single(band.FindAll("details [data-finding]"));
        Assert.Empty(Render<OverviewPage>().FindAll("[data-finding]"));
    }

    [Fact]
    public async Task A_node_is_ready_for_a_group_only_if_it_is_ready_for_each_member()
    {
        var defect =
            Finding("unready", HealthSeverity.Notice, Message.Verbatim("no file")) with { Resource = "b", Node = "n1" };
        ReadinessView[] readiness =
        [
            new("a", "n1", ReadinessState.Ready) { LastRanAt = 5 },
            new("b", "n1", ReadinessState.NotReady),
            new("a", "n2", ReadinessState.Ready),
            new("b", "n2", ReadinessState.Unknown),
        ];
        await BeginAsync(state =>
            state with { Health = state.Health! with { Findings = [defect], Readiness = readiness } });
        Visit("resource?id=g&name=n1");
        var page = Render<ResourcePage>();
        Assert.Matches(@"not ready\s*no file\s*no record", page.Find("[data-readiness=n1]").Parent!.TextContent);
        Assert.Equal("not checked", page.Find("[data-readiness=n2]").TextContent.Trim());
        Assert.Empty(page.FindAll("[aria-label='Start: g']"));
        Assert.Contains("no file", Render<NodePage>().Find("[data-readiness=g]").TextContent);
        Assert.Single(Render<OverviewPage>().FindAll("[data-unready='g/n1']"));
    }

    [Fact]
    public async Task The_page_of_a_node_adds_up_its_used_capacity()
    {
        Cluster.Do("node", "utilization", "n2", "cpu=8");
        Cluster.Do("resource", "utilization", "a", "cpu=1");
        Cluster.Do("resource", "utilization", "b", "cpu=2");
        await BeginAsync();
        Visit("node?name=n2");
        Assert.Contains("cpu 3 / 8", Render<NodePage>().Find(".facts").TextContent);
    }

    [Fact]
    public async Task The_logs_keep_a_repeated_line_and_join_the_nodes_of_one_event()
    {
        var line = new LogEntry(1000, "n1", "mainstay-manager", "nginx is down");
        Cluster.Answers["logs"] =
            ContractJson.Write(new ClusterLog([line, line, line, line with { Node = "n2" }], false, []));
        await BeginAsync();
        var page = Render<LogsPage>();
        await Input(page, "Words to search for").InputAsync("NGINX");
        await page.Find("form").SubmitAsync();
        Assert.Equal(
            ["n1, n2", "n1", "n1"], page.FindAll("tbody td:nth-child(2)").Select(cell => cell.TextContent.Trim()));
        Assert.Equal(["nginx", "nginx", "nginx"], page.FindAll("mark").Select(mark => mark.TextContent));
    }

    [Theory]
    [InlineData("2027-01-01 10:00:00.123 warn: Mainstay.Manager[0] it broke", "warning")]
    [InlineData("Jan 01 10:00:00.123 mainstay-ring[12] error: it broke", "error")]
    [InlineData("2027-01-01T10:00:00+0000 n1 mainstay-manager[12]: Mainstay.Manager[0] it broke", "info")]
    public void A_line_of_a_log_has_its_severity_apart_from_its_message(string text, string severity)
    {
        var line = Assert.Single(LogCall.Parse(text, "n1", "daemon", DateTimeOffset.UnixEpoch.AddYears(58)));
        Assert.Equal((severity, "it broke"), (line.Severity, line.Body));
        Assert.Equal(severity != "info", new LogSearch("", Severity: "warning").Admits(line));
        Assert.False(new LogSearch("", From: line.Time + 1).Admits(line));
    }

    [Fact]
    public void A_fault_stays_inside_its_part()
    {
        var part = Render<Guarded>(parameters => parameters.Add(guarded => guarded.Component, typeof(Faulty)));
        Assert.Contains("has failed", part.Find("[data-fault]").TextContent);
    }

    [Fact]
    public async Task A_running_routine_is_one_line_with_its_progress()
    {
        var steps = Enumerable.Repeat(ApiReport.Of("info", "remark", Message.Verbatim("step")), 20);
        var task = new TaskView { Id = "1", Started = 1500, Reports = [.. steps] };
        var routine =
            new RoutineProgress("drill", "running", 1000, ["n1", "n2"], [Message.Verbatim("")], 1, 0, [], null);
        Cluster.Answers["task"] = ContractJson.Write(task);
        Cluster.Answers["routines"] = $"[{ContractJson.Write(routine)}]";
        await BeginAsync();
        var banner = Render<TaskBanner>(parameters => parameters.Add(part => part.Begun, task));
        Assert.Single(banner.FindAll("progress[value='1'][max='2'] + a[href=routines]"));
        Assert.Empty(banner.FindAll(".report"));
        await banner.Find("[aria-label=Hide]").ClickAsync();
        Assert.Empty(banner.FindAll("[data-banner]"));
    }

    [Fact]
    public async Task A_wrong_timeout_is_marked_at_its_field_and_a_right_one_is_a_plain_command()
    {
        Cluster.Do("resource", "op", "add", "a", "monitor", "interval=10s", "timeout=20s");
        await BeginAsync();
        var form = await Editors().EditAsync(DefinitionKind.Resource, "a");
        form.Initial.Rows("operations")[0]["timeout"] = "soon";
        var dialog = Dialog(form);
        await dialog.Find("form").SubmitAsync();
        Assert.Contains("'soon'", Input(dialog, "Timeout").NextElementSibling!.TextContent);
        Assert.DoesNotContain("a-monitor", dialog.Find("form").TextContent);
        await Input(dialog, "Timeout").InputAsync("33s");
        await dialog.Find("form").SubmitAsync();
        var command = dialog.Find("[data-script=pcs] pre").TextContent;
        Assert.Equal("pcs resource update a op monitor interval=10s timeout=33s\n", command);
    }

    [Fact]
    public async Task A_template_is_made_used_and_kept_while_it_is_used()
    {
        await BeginAsync();
        await ApplyAsync((await Editors().NewTemplateAsync()).With(("id", "base"), ("agent", "ocf:mainstay:Dummy")));
        await ApplyAsync((await Editors().EditAsync(DefinitionKind.Template, "base")).With(("parameter:fake", "x")));
        await ApplyAsync((await Editors().NewFromTemplateAsync("base")).With(("id", "c")));
        Assert.Matches(@"(?s)rsc_template base ocf:mainstay:Dummy.*fake=x", Cluster.Text);
        Assert.Contains("primitive c @base", Cluster.Text);
        Assert.Matches(@"base\s*Dummy\s*c", Render<TemplateTable>().Find("tbody").TextContent);

        var deletion = Forms.ChangeForm.Of("", [ObjectEdit.Delete(DefinitionKind.Template, "base")]);
        Assert.Contains("is the template of c", Dialog(deletion).Markup);
        Cluster.Do("resource", "delete", "c", "--force");
        await ApplyAsync(deletion);
        Assert.DoesNotContain("base", Cluster.Text);
    }

    [Fact]
    public async Task A_constraint_gets_a_name_and_is_shown_for_the_members_of_its_group()
    {
        Cluster.Apply("location hit /^g/ 1: n1\nlocation miss /^x/ 1: n1");
        await BeginAsync();
        await ApplyAsync(Editors().NewConstraint("g").With(("node", "n1")));
        var objects = (await Cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects;
        var found = ConstraintReach.Of("a", new ResourceTree(Visitor.Feed.State.Resources), objects);
        Assert.Equal(["hit", "home", "location-g-n1", "racks"], found.Select(constraint => constraint.Id).Order());
    }

    private async Task ApplyAsync(Forms.ChangeForm form)
    {
        var dialog = Dialog(form);
        await dialog.Find("form").SubmitAsync();
        await ApplyButton(dialog).ClickAsync();
        Assert.Single(dialog.FindAll("[data-task=succeeded]"));
    }

    public sealed class Faulty : ComponentBase
    {
        protected override void OnInitialized() => throw new InvalidOperationException("broken");
    }
}
