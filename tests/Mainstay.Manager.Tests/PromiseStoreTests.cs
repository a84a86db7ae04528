using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Tests;

public sealed class PromiseStoreTests : IDisposable
{
    private static readonly StoredPromises Promises = new(
        [
            new WatchdogPromise(1, "n1", 4, WatchdogStatus.Armed, 21_000, "softdog"),
            new WatchdogPromise(2, "n2", 9, WatchdogStatus.Unavailable, 0, null),
        ],
        BindingMs: 21_000);

    private readonly TemporaryFolder _folder = new();
    private readonly TemporaryFolder _run = new();
    private readonly LogKeeper _log = new();

    private PromiseStore Store => new(_folder.Path, _run.Path, _log);

    public void Dispose()
    {
        _folder.Dispose();
        _run.Dispose();
    }

    [Fact]
    public void The_next_manager_reads_what_was_stored()
    {
        Assert.Null(Store.Load());
        Assert.Null(Store.Write(Promises));

        var loaded = Store.Load();
        Assert.Equal(Promises.Nodes, loaded?.Nodes);
        Assert.Equal(Promises.BindingMs, loaded?.BindingMs);
        Assert.Empty(_log.Entries);
    }

    [Fact]
    public void The_next_manager_knows_which_nodes_were_declared_fenced()
    {
        var fenced = new SortedDictionary<uint, string> { [2] = "run of n2" };
        Assert.Null(Store.Write(Promises with { Fenced = fenced }));

        Assert.Equal("run of n2", Store.Load()?.Fenced?[2]);
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("""{"format":1}""")]
    public void A_damaged_file_counts_as_none(string content)
    {
        File.WriteAllText(_folder["promises.json"], content);
        Assert.Null(Store.Load());
        Assert.Equal(LogLevel.Warning, Assert.Single(_log.Entries).Level);
    }

    [Fact]
    public void A_file_that_is_unreadable_or_of_a_later_format_is_not_taken_for_none()
    {
        Directory.CreateDirectory(_folder["promises.json"]);
        Assert.Contains("cannot be read", Assert.Throws<IOException>(Store.Load).Message, StringComparison.Ordinal);
        Directory.Delete(_folder["promises.json"]);
        File.WriteAllText(_folder["promises.json"], """{"format":2}""");
        Assert.Contains("later version", Assert.Throws<IOException>(Store.Load).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Older_promises_are_removed_when_newer_ones_cannot_be_written()
    {
        Store.Write(Promises);
        Directory.CreateDirectory(_folder["promises.json.tmp"]);

        Assert.Null(Store.Write(Promises with { BindingMs = 0 }));
        Assert.False(File.Exists(_folder["promises.json"]));
    }

    [Fact]
    public void The_next_manager_reads_what_the_disk_has_refused()
    {
        Store.Write(Promises);
        Directory.CreateDirectory(_folder["promises.json.tmp"]);
        Store.Write(Promises with { BindingMs = 9000 });

        Assert.Equal(9000, Store.Load()?.BindingMs);
    }

    [Fact]
    public void Older_promises_are_removed_from_the_run_directory_when_it_is_full_too()
    {
        Directory.CreateDirectory(_folder["promises.json.tmp"]);
        Store.Write(Promises);
        Directory.CreateDirectory(_run["unstored-promises.json.tmp"]);

        Assert.Null(Store.Write(Promises with { BindingMs = 0 }));
        Assert.Null(Store.Load());
    }

    [Fact]
    public void A_repeated_write_leaves_the_promises_in_a_full_run_directory()
    {
        Directory.CreateDirectory(_folder["promises.json.tmp"]);
        Store.Write(Promises);
        Directory.CreateDirectory(_run["unstored-promises.json.tmp"]);

        Assert.Null(Store.Write(Promises));
        Assert.Equal(Promises.Nodes, Store.Load()?.Nodes);
    }

    [Fact]
    public async Task Refused_promises_reach_the_disk_without_a_new_order()
    {
        Directory.CreateDirectory(_folder["promises.json.tmp"]);
        Store.Write(Promises);
        Directory.Delete(_folder["promises.json.tmp"]);

        using var stopping = new CancellationTokenSource();
        var running = Store.RunAsync(_ => Assert.Fail("nothing was ordered"), stopping.Token);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

        Assert.Empty(Directory.GetFiles(_run.Path));
        Assert.Equal(Promises.Nodes, Store.Load()?.Nodes);
    }

    [Fact]
    public void The_disk_takes_over_again_when_it_has_room()
    {
        Directory.CreateDirectory(_folder["promises.json.tmp"]);
        Store.Write(Promises);
        var refused = File.ReadAllBytes(_run["unstored-promises.json"]);
        Directory.Delete(_folder["promises.json.tmp"]);

        Store.Write(Promises with { BindingMs = 9000 });
        Assert.Empty(Directory.GetFiles(_run.Path));

        // A manager can die between its write and the removal.
        File.WriteAllBytes(_run["unstored-promises.json"], refused);
        Assert.Equal(9000, Store.Load()?.BindingMs);
    }
}
