using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Cli.Tests.Api;

public sealed class OverdueTrialTests : IDisposable
{
    private static readonly TrialRecord s_record = new(TrialRecord.Prefix + "0.2", Deadline: 1);
    private readonly ApiConsole _api = new();
    private readonly BusyCluster _cluster;

    public OverdueTrialTests()
    {
        _cluster = new BusyCluster(_api);
        _api.Cluster = _cluster;
        Write(s_record);
        _api.Do("property", "set", "batch-limit=3");
        _cluster.Writes[1].Root!.SetAttributeValue("update-client", "mainstay" + s_record.ClientSuffix);
    }

    public void Dispose() => _api.Dispose();

    [Fact]
    public void An_overdue_change_is_rolled_back_and_a_later_one_stays()
    {
        _api.Do("node", "standby", "n1");
        RollBack(exitCode: 0, limit: 9, keepsRecord: false);
        Assert.Contains("standby=on", _api.Text);
    }

    [Fact]
    public void A_change_stays_until_its_deadline()
    {
        Write(s_record with { Deadline = long.MaxValue });
        RollBack(exitCode: 0, limit: 3, keepsRecord: true);
    }

    [Fact]
    public void The_change_of_somebody_else_stays_if_the_node_died_before_its_own()
    {
        _cluster.Writes[1].Root!.SetAttributeValue("update-client", "pcs");
        RollBack(exitCode: 0, limit: 3, keepsRecord: false);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void The_change_of_somebody_else_stays_if_its_client_was_edited_afterwards(int updates)
    {
        var edited = new XDocument(_cluster.Writes[1]);
        edited.Root!.SetAttributeValue("num_updates", updates);
        _cluster.Writes[1].Root!.SetAttributeValue("update-client", "pcs");
        _cluster.Writes.Add(edited);
        RollBack(exitCode: 0, limit: 3, keepsRecord: false);
    }

    [Fact]
    public void A_node_with_only_an_edited_copy_leaves_the_record_to_the_others()
    {
        _cluster.Writes[1].Root!.SetAttributeValue("num_updates", 1);
        RollBack(exitCode: 1, limit: 3, keepsRecord: true);
    }

    [Fact]
    public void A_change_that_has_only_inherited_its_client_stays()
    {
        _cluster.Writes[0].Root!.SetAttributeValue("update-client", "mainstay" + s_record.ClientSuffix);
        RollBack(exitCode: 0, limit: 3, keepsRecord: false);
    }

    [Fact]
    public void A_failed_write_for_one_record_does_not_skip_the_next()
    {
        Write(s_record with { Id = TrialRecord.Prefix + "0.4" });
        _api.Cluster = new BusyCluster(_api) { LosesAnswers = true };
        RollBack(exitCode: 1, limit: 3, keepsRecord: true);
        Assert.Contains("after revision 0.4 was not rolled back", _api.Error);
        Assert.Contains("after revision 0.2 was not rolled back", _api.Error);
    }

    [Fact]
    public void A_restored_record_does_not_roll_a_kept_change_back()
    {
        _api.Do("crm", "configure", "delete", s_record.Id);
        Write(s_record);
        RollBack(exitCode: 0, limit: 3, keepsRecord: false);
    }

    [Fact]
    public void A_keep_that_is_stored_first_wins()
    {
        _cluster.Interruptions.Enqueue($"crm configure delete {s_record.Id}");
        RollBack(exitCode: 0, limit: 3, keepsRecord: false);
    }

    [Fact]
    public void A_conflict_ends_the_trial_with_an_error()
    {
        _api.Do("property", "set", "batch-limit=4");
        RollBack(exitCode: 1, limit: 4, keepsRecord: false);
    }

    [Theory]
    [InlineData(3, 0, 9)]
    [InlineData(4, 1, 4)]
    public void A_conflict_is_final_only_when_a_later_trial_has_ended(int limitAfterLater, int exitCode, int limit)
    {
        var later = new TrialRecord(TrialRecord.Prefix + "0.4", Deadline: long.MaxValue);
        Write(later);
        _api.Do("property", "set", "batch-limit=4");
        RollBack(exitCode: 1, limit: 4, keepsRecord: true);
        Assert.Contains("tries again", _api.Error);

        _api.Do("property", "set", $"batch-limit={limitAfterLater}");
        _api.Do("crm", "configure", "delete", later.Id);
        RollBack(exitCode, limit, keepsRecord: false);
    }

    [Fact]
    public void A_rollback_waits_for_the_fencing_of_a_node_that_has_a_created_resource()
    {
        var creation = s_record with { Id = TrialRecord.Prefix + "0.4" };
        Write(creation);
        _api.Do("resource", "create", "c", "Dummy");
        _cluster.Writes[^1].Root!.SetAttributeValue("update-client", "mainstay" + creation.ClientSuffix);
        _cluster.WaitUntilIdle();
        Lose(_api.Get<ResourceView>("resource", ("name", "c")).Nodes.Single());

        _cluster.IsStuck = true;
        RollBack(exitCode: 1, limit: 9, keepsRecord: true);
        Assert.Contains("must be fenced", _api.Error);

        _cluster.IsStuck = false;
        RollBack(exitCode: 0, limit: 9, keepsRecord: false);
        Assert.DoesNotContain("primitive c ", _api.Text);
    }

    [Fact]
    public void A_node_without_the_revisions_leaves_the_record_to_the_others()
    {
        _cluster.Writes.RemoveAt(0);
        RollBack(exitCode: 1, limit: 3, keepsRecord: true);
    }

    private void Lose(string node)
    {
        var cib = _cluster.Read();
        var state = cib.Descendants("node_state").Single(element => element.Text("uname") == node);
        state.SetAttributeValue("in_ccm", "false");
        state.SetAttributeValue("crmd", "offline");
        cib.Save(_api.CibPath);
    }

    private void Write(TrialRecord record)
    {
        var cib = _cluster.Read();
        record.WriteTo(cib.Root!);
        _cluster.Write(_cluster.Read(), cib);
    }

    private void RollBack(int exitCode, int limit, bool keepsRecord)
    {
        Assert.True(exitCode == _api.Run(["api", "roll-back-trials"]), _api.Error);
        Assert.Equal(limit, (int?)_api.ById("limit").Attribute("value"));
        Assert.Equal(keepsRecord, TrialRecord.All(_cluster.Read().Root!).Any());
    }
}
