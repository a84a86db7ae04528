using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Client;

namespace Mainstay.Cli.Tests.Api;

public sealed class UndoTests : IDisposable
{
    private const string Create = "resource create c ocf:heartbeat:Dummy";
    private readonly ApiConsole _api = new();
    private readonly BusyCluster _cluster;

    public UndoTests()
    {
        _cluster = new BusyCluster(_api);
        _cluster.Writes.Add(_cluster.Read());
        _api.Cluster = _cluster;
    }

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resource meta a priority=1", "resource meta a failure-timeout=5")]
    [InlineData("property set batch-limit=3", "property set migration-limit=2")]
    [InlineData("node standby n1", "node attribute n1 rack=4")]
    [InlineData("tag create first a", "tag create second b")]
    [InlineData("constraint delete home", "constraint location g avoids n3")]
    [InlineData("resource defaults update priority=1", "resource defaults update failure-timeout=5")]
    [InlineData(Create, "resource create d ocf:heartbeat:Dummy")]
    [InlineData(Create + " --group g", "resource meta a priority=1")]
    public void An_undo_leaves_what_the_later_change_alone_would_have_made(string undone, string later)
    {
        using var expected = new ApiConsole();
        expected.Do(later.Split(' '));
        var revision = Change(undone);
        Change(later);
        _api.Do("undo", revision, "--yes");
        Assert.Equal(expected.Text, _api.Text);
        Assert.Contains("No change", _api.Do("undo", revision, "--yes"));
    }

    [Theory]
    [InlineData("property set batch-limit=3", "property set batch-limit=4", "nvpair 'limit'")]
    [InlineData(Create, "resource meta c priority=1", "primitive 'c'")]
    [InlineData(Create, "constraint order g then c", "now refers to 'c'")]
    [InlineData(Create, "resource group add g c", "primitive 'c'")]
    [InlineData(Create, "resource clone c", "primitive 'c'")]
    public void A_conflict_is_refused_even_with_force(string undone, string later, string named)
    {
        var revision = Change(undone);
        var last = Change(later);
        Assert.Equal(1, _api.Run(["undo", revision, "--yes", "--force"]));
        Assert.Contains(named, _api.Error);
        Assert.Equal(last, _api.Version);
    }

    [Fact]
    public void A_created_resource_is_disabled_before_it_is_deleted()
    {
        _api.Do("undo", Change(Create), "--yes");
        Assert.Contains("\"Stopped\"", _cluster.Writes[^2].ToString());
        Assert.DoesNotContain("primitive c", _api.Text);
    }

    [Theory]
    [InlineData("", "", false)]
    [InlineData(" --group h", "resource create d ocf:heartbeat:Dummy --group h", true)]
    [InlineData("", "constraint order c then g", true)]
    [InlineData("", "constraint order g then c", false)]
    [InlineData(" --group g", "constraint order g then power", true)]
    public void A_deleted_resource_comes_back_enabled_only_if_another_depends_on_it(string place, string tie, bool isEnabled)
    {
        Change(Create + place);
        if (tie.Length > 0) Change(tie);
        var enabled = _api.Text;
        Change("resource disable c");
        var disabled = _api.Text;

        _api.Do("undo", Change("resource delete c"), "--yes");

        Assert.Equal(isEnabled ? enabled : disabled, _api.Text);
    }

    [Fact]
    public void A_change_after_the_preview_stops_the_undo()
    {
        var revision = Change("property set batch-limit=3");
        _cluster.Interruptions.Enqueue("node standby n1");
        Assert.Equal(1, _api.Run(["undo", revision, "--yes"]));
        Assert.Contains("batch-limit=3", _api.Text);
    }

    [Theory]
    [InlineData("undo", 1)]
    [InlineData("undo --yes", 1)]
    [InlineData("undo 7 --yes", 1)]
    [InlineData("undo --dry-run", 2)]
    [InlineData("undo 0.1 0.2", 64)]
    [InlineData("history --limit 0", 1)]
    public void Nothing_changes_without_a_confirmed_revision(string command, int exitCode)
    {
        var revision = Change("property set batch-limit=3");
        Assert.Equal(exitCode, _api.Run(command.Split(' ')));
        Assert.Equal(revision, _api.Version);
    }

    [Fact]
    public void Missed_changes_are_marked_and_cannot_be_undone_as_one()
    {
        Change("node standby n1");
        var revision = Change("node standby n2");
        _cluster.Writes.RemoveAt(1);
        Assert.Contains("(all changes since", _api.Do("history"));
        Assert.Equal(1, _api.Run(["undo", revision, "--yes"]));
        Assert.Contains("lacks the revision", _api.Error);
    }

    [Fact]
    public void A_stored_change_that_never_came_into_force_is_not_listed()
    {
        var revision = Change("node standby n1");
        var givenUp = new XDocument(_cluster.Writes[^1]);
        givenUp.Root!.SetAttributeValue("epoch", (int)givenUp.Root.Attribute("epoch")! + 1);
        _cluster.Writes.Add(givenUp);
        Assert.StartsWith(revision, _api.Do("history"));
    }

    [Fact]
    public void An_operator_sees_when_a_password_changed_but_can_neither_read_nor_restore_it()
    {
        var revision = Change("stonith update power password=another");
        _cluster.Writes[^1].Root!.SetAttributeValue("cib-last-written", "Fri Jan  2 00:00:00 1970");
        _api.Scopes = [ApiScopes.Read, ApiScopes.Operate];
        var view = _api.Get<RevisionView>("revision", ("name", revision));
        Assert.Equal(TimeSpan.MillisecondsPerDay, view.Time);
        Assert.Equal(["password"], Assert.Single(view.Objects).Settings);
        Assert.DoesNotMatch("another|s3cret", _api.Output);
        var undo = new ChangeRequest { Undo = revision, Version = "*" };
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Preview(undo)).Problem.Code);
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Start(undo)).Problem.Code);
    }

    [Theory]
    [InlineData("property set mainstay-routine=record --force")]
    [InlineData("property set mainstay-drill-schedule=weekly --force")]
    [InlineData("constraint location add mainstay-routine-g g n3 INFINITY")]
    public void The_state_of_rolling_work_is_only_undone_by_force(string command)
    {
        var revision = Change(command);
        Assert.Equal(1, _api.Run(["undo", revision, "--yes"]));
        Assert.Contains("rolling work or drills", _api.Error);
        Assert.Equal(revision, _api.Version);
        _api.Do("undo", revision, "--yes", "--force");
        Assert.NotEqual(revision, _api.Version);
    }

    [Fact]
    public void A_withdrawn_proof_of_fencing_comes_back_only_by_force()
    {
        Change("node attribute n1 mainstay-fence-proven=1000");
        var revision = Change("node attribute n1 mainstay-fence-proven=");
        Assert.Equal(1, _api.Run(["undo", revision, "--yes"]));
        Assert.Contains("proof of fencing", _api.Error);
        _api.Do("undo", revision, "--yes", "--force");
        Assert.Contains("mainstay-fence-proven", _api.Text);
    }

    [Fact]
    public void The_list_leaves_out_earlier_revisions_that_only_note_the_progress_of_rolling_work()
    {
        var first = Change("property set mainstay-routine=a --force");
        Change("property set mainstay-routine=b --force");
        var mixed = Change("property set mainstay-routine=c batch-limit=3 --force");
        Change("property set mainstay-routine=d --force");
        var newest = Change("property set mainstay-routine=e --force");

        var listed = _api.Do("history", "--limit", "3").Split('\n').Select(line => line.Split(' ')[0]);
        Assert.Equal([newest, mixed, first], listed.Where(name => name.Length > 0));
    }

    [Fact]
    public void The_list_keeps_the_revision_that_began_each_routine()
    {
        var first = Guid.NewGuid();
        var second = Guid.NewGuid();
        foreach (var (id, done) in new[] { (first, 0), (first, 1), (second, 0), (second, 1) })
        {
            var record = $$"""{"id":"{{id}}","kind":"Restart","nodes":["n1","n2"],"done":{{done}},"limitSeconds":60}""";
            _api.Do("property", "set", "mainstay-routine=" + record, "--force");
        }

        var marks = _api.Get<IReadOnlyList<RevisionView>>("revisions", ("limit", "3")).Select(view => view.Routine!);
        Assert.Equal([(second, false), (second, true), (first, true)], marks.Select(mark => (Guid.Parse(mark.Id), mark.IsFirst)));
    }

    [Fact]
    public void The_undo_of_a_fork_brings_its_changes_back_beside_those_of_the_other_side()
    {
        Drop(Create, "property set batch-limit=3");
        var other = Change("resource meta a priority=7");
        Assert.Matches("^fork-1 .*changes that n1 had\n(    .*\n)*    deleted primitive c\n", _api.Do("history"));
        Assert.DoesNotContain("deleted", _api.Do("history", other));

        _api.Do("undo", "fork-1", "--yes");
        Assert.All(["primitive c ", "batch-limit=3", "priority=7"], text => Assert.Contains(text, _api.Text));
        Assert.True(_cluster.Fork!.IsSettled);
    }

    [Fact]
    public void A_fork_replaces_a_setting_of_the_other_side_only_with_force()
    {
        Drop("property set batch-limit=3");
        Change("property set batch-limit=4");
        Assert.Equal(1, _api.Run(["undo", "fork-1", "--yes"]));
        Assert.False(_cluster.Fork!.IsSettled);
        _api.Do("undo", "fork-1", "--yes", "--force");
        Assert.Contains("batch-limit=3", _api.Text);
    }

    [Fact]
    public void Another_node_names_the_keeper_of_a_fork_and_can_dismiss_it()
    {
        _cluster.Fork = new ConfigurationFork("fork-1", "n2", "0.1", "0.2", 0);
        Assert.Contains("'mainstay undo fork-1' on n2", _api.Do("history"));
        Assert.Equal(1, _api.Run(["undo", "fork-1", "--yes"]));
        Assert.Contains("kept on n2", _api.Error);
        _api.Do("undo", "fork-1", "--dismiss");
        Assert.True(_cluster.Fork.IsSettled);
        Assert.Single(_cluster.Writes);
    }

    private void Drop(params string[] commands)
    {
        var common = _api.Version;
        foreach (var command in commands) Change(command);
        _cluster.Fork = new ConfigurationFork("fork-1", "n1", common, _api.Version, 0) { CommonNumber = 0, LastNumber = commands.Length };
        _cluster.Writes[0].Save(_api.CibPath);
    }

    [Fact]
    public void The_mark_of_a_restart_is_neither_listed_nor_brought_back()
    {
        var marked = _cluster.Read();
        marked.Descendants("crm_config").Single().Add(Cib.RestartMark.For("a"));
        var unmarked = _cluster.Read();
        _cluster.Write(unmarked, marked);
        _cluster.Write(_cluster.Read(), unmarked);

        Assert.DoesNotContain("mainstay-restart", _api.Do("history"), StringComparison.Ordinal);
        Assert.Contains("No change", _api.Do("undo", _api.Version, "--yes"), StringComparison.Ordinal);
    }

    private string Change(string command)
    {
        _api.Do(command.Split(' '));
        return _api.Version;
    }
}
