using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Sync;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>The service runs on n1.</summary>
public sealed class SourceChoiceTests
{
    private const string Main = "/etc/shop/main.conf";

    private static readonly FileRevision s_first = new("first", 0, []);
    private static readonly FileRevision s_second = new("second", 0, ["first"]);
    private static readonly FileRevision s_rival = new("rival", 0, ["first"]);

    [Theory]
    [InlineData("n1")]
    [InlineData("n2")]
    public void An_edit_on_the_working_node_wins(string own) => Assert.Equal("n1", Choose(Edited("new"), Has("old"), own));

    [Fact]
    public void The_working_node_wins_if_nobody_has_edited() => Assert.Equal("n1", Choose(Has("one"), Has("other"), own: "n2"));

    [Theory]
    [InlineData("n1", null)]
    [InlineData("n2", "n2")]
    public void An_edit_on_a_standby_wins_only_if_the_command_runs_there(string own, string? source) =>
        Assert.Equal(source, Choose(Has("old"), Edited("new"), own));

    [Fact]
    public void A_file_that_a_standby_has_lost_is_not_removed_unasked() => Assert.Null(Choose(Has("old"), Edited(null), own: "n2"));

    [Fact]
    public void Edits_on_both_nodes_need_a_choice() => Assert.Null(Choose(Edited("one"), Edited("other"), own: "n1"));

    [Fact]
    public void The_same_edit_on_both_nodes_needs_none() => Assert.Equal("n1", Choose(Edited("new"), Edited("new"), own: "n2"));

    [Fact]
    public void A_working_node_that_has_missed_a_sync_gets_it() =>
        Assert.Equal("n2", Choose(Has("old"), Has("new") with { Revision = s_second }, own: "n1", lastSync: "second"));

    [Fact]
    public void Files_that_have_stopped_the_service_on_their_node_do_not_follow_it() =>
        Assert.Null(Choose(Has("old"), Has("broken") with { Revision = s_second }, own: "n2", lastSync: "first"));

    [Fact]
    public void Two_syncs_that_knew_nothing_of_each_other_need_a_choice() =>
        Assert.Null(Choose(Has("one") with { Revision = s_rival }, Has("other") with { Revision = s_second }, "n1", lastSync: "second"));

    private static FileReport Has(string? content)
    {
        FileEntry[] entries = content is null ? [] : [new(Main, EntryKind.File, new FileRights("root", "root", default), content)];
        return new FileReport(new FileSnapshot(FileList.Empty, entries, []), s_first, Edited: [], Unnoted: []);
    }

    private static FileReport Edited(string? content) => Has(content) with { Edited = [Main] };

    private static string? Choose(FileReport working, FileReport standby, string own, string lastSync = "first") =>
        SourceChoice.Plain("n1", new Dictionary<string, FileReport> { ["n1"] = working, ["n2"] = standby }, own, lastSync);
}
