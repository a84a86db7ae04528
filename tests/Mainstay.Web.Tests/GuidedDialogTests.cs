using Bunit;
using Mainstay.Web.Forms;
using Mainstay.Web.Frame;
using Mainstay.Web.Pages;
using Mainstay.Web.Parts;

namespace Mainstay.Web.Tests;

/// <summary>The dialog of a guided command. A file has no hosts, so the tests supply the states of the task.</summary>
public sealed class GuidedDialogTests : RenderingTests
{
    private static readonly TaskQuestion s_plan =
        new(QuestionKind.Plan, Message.Verbatim("unknown.")) { Number = 9, Plan = [Message.Verbatim(FileCluster.Markup)] };

    public GuidedDialogTests() => Cluster.Silent.Add("task");

    private GuidedForms Forms => new(Visitor.Words, Visitor.Feed.State);

    private List<ChangeRequest> Starts =>
        [.. Cluster.Sent.Where(request => request.Operation == "start").Select(request => ContractJson.Read<ChangeRequest>(request.Body))];

    private List<TaskAnswer> Answers =>
        [.. Cluster.Sent.Where(request => request.Operation == "answer").Select(request => ContractJson.Read<TaskAnswer>(request.Body))];

    [Fact]
    public async Task A_wizard_passes_each_kind_of_answer_to_its_command()
    {
        await BeginAsync();
        var reason = Message.Verbatim("The hosts say so.");
        var choice = Asked(QuestionKind.Choice, 1, "Method") with
        {
            Choices = [new("ipmi", true, reason), new("watchdog", true, reason), new("sbd", IsUsable: false, reason)],
            Proposal = "ipmi",
        };
        var dialog = await StartAsync(Forms.SetUpFencing(), choice);
        Assert.True(ContractJson.Read<ChangeRequest>(Assert.Single(Cluster.Sent).Body).Interactive);
        Assert.Equal("ipmi", Input(dialog, "Method *").GetAttribute("value"));
        Assert.Single(dialog.FindAll("[type=radio][disabled]"));

        await dialog.FindAll("[type=radio]")[1].ChangeAsync(true);
        await SubmitAsync(dialog, Asking(Asked(QuestionKind.Secret, 2, "Password")));
        Assert.Equal("password", Input(dialog, "Password").GetAttribute("type"));
        await Input(dialog, "Password").InputAsync("hunter22");
        await SubmitAsync(dialog, Asking(s_plan));
        Assert.Equal(FileCluster.Markup, dialog.Find("[data-steps] li").TextContent);
        await SubmitAsync(dialog, Asking(Asked(QuestionKind.YesNo, 10, "Prove it now?")));
        Play(new TaskView { State = TaskStates.Succeeded });
        await Button(dialog, "No").ClickAsync();

        Assert.Equal([new(1, "watchdog"), new(2, "hunter22"), new(9, "yes"), new TaskAnswer(10, "no")], Answers);
        Assert.Single(dialog.FindAll("[data-task=succeeded]"));
    }

    [Theory]
    [InlineData(QuestionKind.Text, "typed")]
    [InlineData(QuestionKind.Secret, "")]
    public async Task A_second_attempt_remembers_the_answers_except_secrets(QuestionKind kind, string remembered)
    {
        await BeginAsync();
        var dialog = await StartAsync(Forms.SetUpFencing(), Asked(kind, 1, "Login"));
        await Input(dialog, "Login").InputAsync("typed");
        await SubmitAsync(dialog, Asking(s_plan));

        Play(new TaskView());
        await Button(dialog, "Back to the form").ClickAsync();
        await SubmitAsync(dialog, Asking(Asked(kind, 1, "Login")));

        Assert.Equal(new TaskAnswer(9, Value: null), Answers[^1]);
        Assert.Equal(remembered, Input(dialog, "Login").GetAttribute("value") ?? "");
    }

    [Fact]
    public async Task The_plan_of_a_rolling_restart_shows_its_order_with_the_services()
    {
        await BeginAsync(state => state with { Node = "n1" });

        var dialog = await StartAsync(Forms.RestartNodes(), s_plan);

        Assert.Equal(["g will leave n2.", "n1 runs no service now."], dialog.FindAll("[data-outline] li").Select(line => line.TextContent));
        Assert.Empty(Answers);
    }

    [Fact]
    public async Task The_plan_of_a_sync_shows_the_differing_lines_below_their_file()
    {
        await BeginAsync();
        string[] lines = ["n2: replace /etc/a", "    -port 1", "    +  " + FileCluster.Markup, "Reload a.service on n1."];
        var form = new FileForms(Visitor.Words, Visitor.Feed.State).Sync("g");

        var dialog = await StartAsync(form, s_plan with { Plan = [.. lines.Select(Message.Verbatim)] });

        Assert.Equal([1, 0], dialog.FindAll("[data-steps] li").Select(step => step.QuerySelectorAll(".difference").Length));
        Assert.Equal("-port 1\n", dialog.Find(".difference .error").TextContent);
        Assert.Equal($"+  {FileCluster.Markup}\n", dialog.Find(".difference .good").TextContent);
        Assert.Empty(Answers);
    }

    [Fact]
    public async Task Only_a_service_of_units_on_one_node_can_be_synced()
    {
        Cluster.Do("resource", "create", "site", "systemd:nginx", "--group", "shop");
        Cluster.Do("resource", "create", "job", "systemd:job.timer");
        Cluster.Do("resource", "create", "cache", "systemd:memcached", "clone");
        await BeginAsync();
        var offers = new Offers(Visitor);

        var offered = Visitor.Feed.State.Resources
            .Where(resource => offers.For(resource, hasFailed: false).Any(offer => offer is { Text: "Sync the files", Scope: "hosts" }));

        Assert.Equal(["job", "shop"], offered.Select(resource => resource.Id).Order());
        Assert.Contains("Sync the files", Render<WizardsPage>().Markup);
    }

    [Fact]
    public async Task A_question_can_be_answered_after_its_dialog_is_gone()
    {
        await BeginAsync();
        var task = Play(Asking(s_plan));
        Cluster.Answers["tasks"] = $"[{ContractJson.Write(task)}]";
        var banners = Render<Banners>();

        Assert.Equal("Carry the plan out", ApplyButton(banners).TextContent.Trim());
        await banners.Find("[data-asks=plan]").SubmitAsync();

        Assert.Equal([new TaskAnswer(9, TaskAnswer.Yes)], Answers);
    }

    [Theory]
    [InlineData("watchdog", "Next: Protect a service")]
    [InlineData(null, "Next: Set up fencing")]
    public async Task The_set_up_ends_with_the_next_step_and_without_the_lines_for_a_terminal(string? means, string next)
    {
        var fencing = new NodeFencingView("n1", CanBeFenced: null, means is null ? [] : [means], ProvenAt: null);
        await BeginAsync(state => state with { Resources = [], Health = state.Health! with { Fencing = [fencing] } });
        string[] codes = ["host-fingerprint", "change-step-done", "create-done", "create-web", "guided-next-step"];
        var reports = codes.Select(code => ApiReport.Of("info", "remark", new Message(code, code, [])));
        var dialog = await StartAsync(Forms.CreateCluster(), s_plan);

        await SubmitAsync(dialog, new TaskView { State = TaskStates.Succeeded, Reports = [.. reports] });

        Assert.Equal("create-done", Assert.Single(dialog.FindAll(".transcript li")).TextContent);
        Assert.Equal(next, dialog.FindAll("button")[^1].TextContent.Trim());
    }

    [Fact]
    public async Task The_set_up_replaces_a_cluster_only_after_the_names_of_its_hosts_are_typed()
    {
        await BeginAsync(state => state with { Node = "n1" });
        var dialog = await StartAsync(Forms.CreateCluster(), s_plan);
        await SubmitAsync(dialog, Refused());
        await Button(dialog, "Back to the form").ClickAsync();
        await dialog.Find(".foot [type=checkbox]").ChangeAsync(true);

        await SubmitAsync(dialog, Asking(s_plan));
        Assert.DoesNotContain(Starts, change => change.Force);
        Assert.True(Button(dialog, "Continue").HasAttribute("disabled"));
        Assert.Contains("replaces its configuration", dialog.Find("form > .report.error").TextContent);

        await Input(dialog, "Type n1 to confirm").InputAsync("n1");
        await SubmitAsync(dialog, Asking(s_plan));
        Assert.True(Starts[^1].Force);
        Assert.Contains("rz-danger", ApplyButton(dialog).ClassList);

        await SubmitAsync(dialog, Refused());
        await Button(dialog, "Back to the form").ClickAsync();
        Assert.True(Button(dialog, "Continue").HasAttribute("disabled"));
    }

    [Fact]
    public async Task A_node_is_taken_from_another_cluster_only_after_its_name_is_typed()
    {
        await BeginAsync();
        var dialog = await StartAsync(Forms.AddNode().With(("id", "n3")), s_plan);
        await SubmitAsync(dialog, Refused());
        await Button(dialog, "Back to the form").ClickAsync();
        await dialog.Find(".foot [type=checkbox]").ChangeAsync(true);

        await SubmitAsync(dialog, Asking(s_plan));

        Assert.True(Button(dialog, "Continue").HasAttribute("disabled"));
        await Input(dialog, "Type n3 to confirm").InputAsync("n3");
        Assert.False(Button(dialog, "Continue").HasAttribute("disabled"));
    }

    [Theory]
    [InlineData(true, "Add a notification, Send a test, ")]
    [InlineData(false, "")]
    public async Task A_cluster_that_tells_nobody_gets_a_notification_before_its_drill(bool tellsNobody, string steps)
    {
        var finding = Finding("tells-nobody", HealthSeverity.Notice, Message.Verbatim(""));
        await BeginAsync(state => state with { Health = state.Health! with { Findings = tellsNobody ? [finding] : [] } });
        var now = Visitor.Feed.State;
        var titles = new List<string>();

        for (var form = Forms.Protect(); form is not null; form = form.Next?.Invoke(form.Initial, now)) titles.Add(form.Title);

        Assert.Equal($"Protect a service, {steps}{new RoutineForms(Visitor.Words, now).FailoverDrill().Title}", string.Join(", ", titles));
    }

    [Fact]
    public async Task A_role_without_the_scope_is_told_so()
    {
        Cluster.Role = "operator";
        await BeginAsync();

        var dialog = Dialog(Forms.UpdateHosts());
        var page = Render<WizardsPage>();

        Assert.Contains("needs the scope hosts", dialog.Find("[data-forbidden]").TextContent);
        Assert.Empty(dialog.FindAll("form"));
        Assert.Empty(page.FindAll("button"));
        Assert.Equal(page.FindAll(".panel").Count, page.FindAll("[data-forbidden]").Count);
    }

    [Fact]
    public async Task The_older_database_wizards_are_advanced()
    {
        await BeginAsync();

        var page = Render<WizardsPage>();

        Assert.Matches("(?s)Replicated database.*data-advanced.*Database with primary and standby.*MariaDB", page.Markup);
    }

    [Theory]
    [InlineData("online", true)]
    [InlineData("unclean", false)]
    public async Task A_device_is_added_by_hand_while_a_node_is_away(string condition, bool isGuided)
    {
        await BeginAsync(state => state with { Nodes = [state.Nodes[0], state.Nodes[1] with { State = condition }] });

        var form = new FencingForms(Visitor.Words, Visitor.Feed.State).Device();

        Assert.Equal(isGuided, form.IsGuided);
        Assert.Equal(!isGuided, form.Introduction!.Contains("may fence n2 at once", StringComparison.Ordinal));
    }

    private static TaskView Refused() => new()
    {
        State = TaskStates.Failed,
        Reports = [ApiReport.Of("error", "refused", Message.Verbatim("It runs another cluster.")) with { CanForce = true }],
    };

    private static TaskQuestion Asked(QuestionKind kind, int number, string text) => new(kind, Message.Verbatim(text)) { Number = number };

    private static TaskView Asking(TaskQuestion question) => new() { State = TaskStates.Asking, Question = question };

    /// <summary>Sets what the next answer or start brings. A reading in between never ends, so that it cannot come first.</summary>
    private TaskView Play(TaskView task)
    {
        var attempt = Cluster.Sent.Count(request => request.Operation == "start");
        Cluster.Answers["answer"] = ContractJson.Write(task with { Id = $"{attempt}" });
        Cluster.Answers["start"] = ContractJson.Write(task with { Id = $"{attempt + 1}" });
        return task with { Id = $"{attempt}" };
    }

    private async Task<IRenderedComponent<ChangeDialog>> StartAsync(ChangeForm form, TaskQuestion first)
    {
        var dialog = Dialog(form);
        await SubmitAsync(dialog, Asking(first));
        return dialog;
    }

    private Task SubmitAsync(IRenderedComponent<ChangeDialog> dialog, TaskView result)
    {
        Play(result);
        return dialog.Find("form").SubmitAsync();
    }
}
