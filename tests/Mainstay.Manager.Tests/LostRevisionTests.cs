using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Tests;

/// <summary>Revisions that are dropped, damaged or unreadable.</summary>
public sealed class LostRevisionTests : IDisposable
{
    private static readonly Ancestry s_common = Ancestry.Unknown(default).Add(Mark("aa", 1)).Commit();
    private static readonly Ancestry s_own = s_common.Add(Mark("aa", 2));

    private readonly TemporaryFolder _folder = new();
    private readonly LogKeeper _log = new();
    private ConfigurationStore _store;

    public LostRevisionTests()
    {
        _store = new ConfigurationStore(_folder.Path, _log);
        Assert.Null(_store.Write(Revision(s_common)));
        Assert.Null(_store.Write(Revision(s_own)));
    }

    private string Newest => _folder["cib/revision-00000002.cib"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_committed_change_is_given_up_only_after_its_fork_is_stored()
    {
        _store.NoteCommitted(s_own.Newest!);
        Restart();
        var other = Revision(s_common.Add(Mark("bb", 3)));
        Directory.CreateDirectory(_folder["cib/forks.json.tmp"]);
        Assert.NotNull(_store.Write(other));
        Assert.Equal(Revision(s_own).Xml, Restart().Xml);
        Directory.Delete(_folder["cib/forks.json.tmp"]);
        Assert.Null(_store.Write(other));
        Restart();

        var fork = Assert.Single(_store.Forks.All);
        Assert.Equal(("fork-0.2-aa", "0.1"), (fork.Name, fork.Common?.Name));
        Assert.Contains("epoch=\"2\"", File.ReadAllText(_folder["cib/fork-0.2-aa.xml"]), StringComparison.Ordinal);
        Assert.Equal([false, true, false], _store.List().Select(revision => revision.IsDropped));
        Assert.Equal([LogLevel.Error, LogLevel.Error], _log.Entries.Select(entry => entry.Level));
    }

    [Fact]
    public void A_revision_that_only_adds_the_commit_is_stored_as_a_note_and_fails_with_it()
    {
        var file = File.ReadAllBytes(Newest);
        Directory.CreateDirectory(_folder["cib/committed.tmp"]);
        Assert.NotNull(_store.Write(Revision(s_own.Commit())));
        Directory.Delete(_folder["cib/committed.tmp"]);

        Assert.Null(_store.Write(Revision(s_own.Commit())));

        Assert.Equal(file, File.ReadAllBytes(Newest));
        Assert.Equal(s_own.Newest, Restart().Ancestry?.Committed);
    }

    [Fact]
    public void A_change_that_never_took_effect_leaves_the_history_without_a_fork()
    {
        Assert.Null(_store.Write(Revision(s_common.Add(Mark("bb", 3)))));
        Assert.Empty(_store.Forks.All);
        Assert.Equal([false, true, false], _store.List().Select(revision => revision.IsDropped));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    public void A_node_that_is_behind_has_no_fork_and_the_header_stays_short_enough_for_the_last_release(int coordinators)
    {
        _store.NoteCommitted(s_own.Newest!);
        var later = Enumerable.Range(900_000, coordinators).Aggregate(s_own, (ancestry, epoch) => ancestry.Add(Mark($"{epoch}", epoch)));
        Assert.Null(_store.Write(Revision(later.Commit())));
        Assert.Empty(_store.Forks.All);
        Assert.DoesNotContain(_store.List(), revision => revision.IsDropped);
        Assert.InRange(File.ReadLines(_folder["cib/revision-00000003.cib"]).First().Length, 0, 500);
    }

    [Theory]
    [InlineData(4, 1)]
    [InlineData(5, 0)]
    public void A_change_under_an_earlier_release_is_a_fork_if_the_adopted_history_began_before_it(int since, int forks)
    {
        Assert.Null(_store.Write(Revision(s_own.Add(Mark("aa", 5))) with { Ancestry = null }));
        var adopted = Ancestry.Unknown(new CibVersion(0, since, 0)).Add(Mark("bb", 6));
        Assert.Null(_store.Write(Revision(adopted)));
        Assert.Equal(forks, _store.Forks.All.Count);
    }

    [Fact]
    public void A_promise_never_takes_the_disk_back_to_an_earlier_revision()
    {
        Assert.Null(_store.Write(Revision(s_common) with { Promised = 9, IsOnlyPromise = true }));
        var loaded = Restart();
        Assert.Equal((9, Revision(s_own).Xml), (loaded.Promised, loaded.Xml));
    }

    [Fact]
    public void The_file_of_a_failed_write_does_not_outlive_the_next_term()
    {
        File.Copy(_folder["cib/revision-00000001.cib"], _folder["cib/revision-00000003.cib"]);
        Assert.Null(_store.Write(Revision(s_own) with { Term = 9 }));
        Assert.Equal(9, Restart().Term);
    }

    [Fact]
    public void An_unreadable_revision_stays_and_is_read_at_the_next_attempt()
    {
        using (File.Open(Newest, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
        {
            Assert.Contains(Newest + " cannot be read", Assert.Throws<IOException>(Restart).Message, StringComparison.Ordinal);
        }

        Assert.Equal(Revision(s_own).Xml, _store.Load()?.Xml);
        Assert.False(_store.HasDamagedFiles);
    }

    [Fact]
    public void A_revision_of_a_later_format_stays()
    {
        File.WriteAllText(Newest, "mainstay-cib 2\n");
        Assert.Contains("later version", Assert.Throws<IOException>(Restart).Message, StringComparison.Ordinal);
        Assert.True(File.Exists(Newest));
    }

    [Fact]
    public void A_loss_is_remembered_until_the_configuration_is_stored_again()
    {
        File.WriteAllText(Newest, "");
        Assert.True(Restart().HasLostRevisions);
        Assert.True(Restart().HasLostRevisions);
        Assert.Null(_store.Write(Revision(s_common) with { IsOnlyPromise = true, HasLostRevisions = true }));
        Assert.True(Restart().HasLostRevisions);
        Assert.Null(_store.Write(Revision(s_common)));
        Assert.False(Restart().HasLostRevisions);
        Assert.True(_store.HasDamagedFiles);
    }

    private static ChangeMark Mark(string run, int epoch) => new(run, new CibVersion(0, epoch, 0));

    private static StoreRevision Revision(Ancestry ancestry)
    {
        var document = CibDocument.CreateEmpty();
        document.Version = ancestry.Newest!.Version;
        return new StoreRevision(1, 3, 3, document.Version.ToString(), document.ToXml(CibPrintStyle.Compact)) { Ancestry = ancestry };
    }

    private StoredConfiguration Restart()
    {
        _store = new ConfigurationStore(_folder.Path, _log);
        return _store.Load()!;
    }
}
