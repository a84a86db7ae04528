using System.Threading.Channels;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Mainstay.Platform;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Manager.Tests;

public sealed class ConfigurationStoreTests
{
    private static string Document(int epoch)
    {
        var document = CibDocument.CreateEmpty();
        document.Version = new CibVersion(0, epoch, 0);
        return document.ToXml(CibPrintStyle.Compact);
    }

    private static StoreRevision Revision(int epoch, long term = 3) => new(epoch, term, term + 1, $"0.{epoch}.0", Document(epoch));

    private static ConfigurationStore Open(TemporaryFolder folder) => new(folder.Path, NullLogger.Instance);

    [Theory]
    [InlineData]
    [InlineData("cib.xml")]
    [InlineData("cib.xml", "cib.xml.sig")]
    public void The_copy_at_Pacemakers_path_follows_changes_and_keeps_what_was_there(params string[] found)
    {
        using var state = new TemporaryFolder();
        var folder = Directory.CreateDirectory(Path.Combine(state.Path, "pacemaker")).FullName;
        foreach (var name in found) File.WriteAllText(Path.Combine(folder, name), name);
        var copy = Path.Combine(folder, "cib.xml");
        var store = new ConfigurationStore(state.Path, NullLogger.Instance) { PacemakerPath = copy };
        for (var epoch = 1; epoch <= 2; epoch++)
        {
            store.Write(Revision(epoch));
            store.Export();
        }

        Assert.Contains(" epoch=\"2\"", File.ReadAllText(copy));
        Assert.Equal(FileWriteOptions.OwnerOnly, FileStatus.Of(copy).Mode);
        Assert.False(File.Exists(copy + ".sig"));
        Assert.Equal(found, Directory.GetFiles(folder, "*before-mainstay*").Select(File.ReadAllText).Order());
    }

    [Fact]
    public void What_was_written_is_read_back_after_a_restart()
    {
        using var folder = new TemporaryFolder();
        Assert.Null(Open(folder).Load());
        Assert.Null(Open(folder).Write(Revision(5)));
        var loaded = Open(folder).Load();
        Assert.NotNull(loaded);
        Assert.Equal((3, 4), (loaded.Term, loaded.Promised));
        Assert.Equal(Document(5), loaded.Xml);
    }

    [Fact]
    public void A_list_reads_only_the_two_newest_files_and_those_that_have_changed()
    {
        using var folder = new TemporaryFolder();
        var store = Open(folder);
        for (var epoch = 1; epoch <= 20; epoch++) Assert.Null(store.Write(Revision(epoch)));
        var first = store.List();

        Assert.Equal(first, store.List());
        Assert.Equal(20 + 2, store.Summaries.FilesRead);

        File.WriteAllText(Path.Combine(folder.Path, "cib", "revision-00000005.cib"), "damaged");
        Assert.Equal(first.Where(revision => revision.Number != 5), store.List());
    }

    [Fact]
    public void Every_document_is_kept_and_a_new_term_alone_is_no_new_revision()
    {
        using var folder = new TemporaryFolder();
        var store = Open(folder);
        Assert.Null(store.Load());
        Assert.Null(store.Write(Revision(1)));
        Assert.Null(store.Write(Revision(1, term: 9)));
        Assert.Null(store.Write(Revision(2, term: 9)));
        Assert.Equal(["0.2.0", "0.1.0"], store.List().Select(revision => revision.Version));
        Assert.Contains("epoch=\"1\"", store.Read(store.List()[1].Number), StringComparison.Ordinal);
        Assert.Equal(9, Open(folder).Load()?.Term);
    }

    [Fact]
    public void A_damaged_revision_is_set_aside_and_the_one_before_is_used()
    {
        using var folder = new TemporaryFolder();
        var store = Open(folder);
        Assert.Null(store.Load());
        Assert.Null(store.Write(Revision(1)));
        Assert.Null(store.Write(Revision(2)));
        var newest = Directory.EnumerateFiles(folder["cib"], "revision-*.cib").Order(StringComparer.Ordinal).Last();
        var bytes = File.ReadAllBytes(newest);
        bytes[^3] ^= 1;
        File.WriteAllBytes(newest, bytes);
        Assert.Equal(Document(1), Open(folder).Load()?.Xml);
        Assert.True(File.Exists(newest + ".damaged"));
    }

    [Fact]
    public void Any_bytes_are_refused_with_a_reason_and_never_throw()
    {
        var valid = new RevisionFile(1, 2, "0.1.0", "<cib/>").ToBytes();
        var random = new Random(3);
        for (var i = 0; i < 5000; i++)
        {
            var bytes = (byte[])valid.Clone();
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            var length = random.Next(bytes.Length + 1);
            var read = RevisionFile.TryRead(bytes.AsSpan(0, length), out var reason);
            if (read is null) Assert.NotEmpty(reason);
        }

        Assert.NotNull(RevisionFile.TryRead(valid, out _));
    }

    [Fact]
    public void A_disk_that_takes_no_writes_is_an_answer_and_leaves_the_last_revision()
    {
        using var folder = new TemporaryFolder();
        var store = Open(folder);
        Assert.Null(store.Load());
        Assert.Null(store.Write(Revision(1)));
        Directory.CreateDirectory(folder["cib/revision-00000002.cib"]);
        Assert.NotNull(store.Write(Revision(2)));
        Directory.Delete(folder["cib/revision-00000002.cib"]);
        Assert.Equal(Document(1), Open(folder).Load()?.Xml);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_copy_follows_several_changes_once_after_a_delay_or_at_the_end(bool isEnding)
    {
        using var folder = new TemporaryFolder();
        using var stopping = new CancellationTokenSource();
        var clock = new FakeTimeProvider();
        var reports = Channel.CreateUnbounded<StoredInput>();
        var queue = new StoreQueue(Open(folder), stored => reports.Writer.TryWrite(stored), clock);
        var running = queue.RunAsync(stopping.Token);
        await StoreAsync(epoch: 1);
        await StoreAsync(epoch: 2);
        Assert.False(File.Exists(folder["cib/cib.xml"]));

        if (isEnding)
        {
            await stopping.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        }
        else
        {
            clock.Advance(StoreQueue.ExportDelay);
            Assert.True(SpinWait.SpinUntil(() => File.Exists(folder["cib/cib.xml.sig"]), TimeSpan.FromMinutes(1)));
        }

        Assert.Contains("epoch=\"2\"", ConfigurationStore.Import(folder["cib/cib.xml"]).Xml, StringComparison.Ordinal);

        async Task StoreAsync(int epoch)
        {
            queue.Enqueue(Revision(epoch));
            Assert.Equal(new StoredInput(epoch, Error: null), await reports.Reader.ReadAsync(TestContext.Current.CancellationToken));
        }
    }

    [Fact]
    public async Task A_slow_disk_skips_no_revision_that_a_rollback_needs()
    {
        using var folder = new TemporaryFolder();
        using var stopping = new CancellationTokenSource();
        var store = Open(folder);
        var reports = Channel.CreateUnbounded<StoredInput>();
        var queue = new StoreQueue(store, stored => reports.Writer.TryWrite(stored), new FakeTimeProvider());
        queue.Enqueue(Revision(epoch: 1));
        for (var epoch = 2; epoch <= 5; epoch++)
        {
            var document = CibDocument.CreateEmpty();
            document.Version = new CibVersion(0, epoch, 0);
            new TrialRecord(TrialRecord.Prefix + "0.2", Deadline: 1).WriteTo(document.Root);
            queue.Enqueue(Revision(epoch) with { Xml = document.ToXml(CibPrintStyle.Compact) });
        }

        var running = queue.RunAsync(stopping.Token);
        var report = await reports.Reader.ReadAsync(TestContext.Current.CancellationToken);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

        Assert.Equal(new StoredInput(5, Error: null), report);
        Assert.Equal(["0.5.0", "0.3.0", "0.2.0"], store.List().Select(revision => revision.Version));
    }

    [Fact]
    public void An_exported_cib_is_imported_with_its_signature_checked()
    {
        using var folder = new TemporaryFolder();
        var store = Open(folder);
        Assert.Null(store.Load());
        Assert.Null(store.Write(Revision(7)));
        store.Export();
        var path = folder["cib/cib.xml"];
        Assert.Contains("epoch=\"7\"", ConfigurationStore.Import(path).Xml, StringComparison.Ordinal);
        File.WriteAllText(path, File.ReadAllText(path).Replace("epoch=\"7\"", "epoch=\"8\"", StringComparison.Ordinal));
        var refused = Assert.Throws<InvalidDataException>(() => ConfigurationStore.Import(path));
        Assert.Contains("changed by hand", refused.Message, StringComparison.Ordinal);
    }
}
