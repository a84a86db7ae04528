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
    private readonly LogKeeper _log = new();

    private PromiseStore Store => new(_folder.Path, _log);

    public void Dispose() => _folder.Dispose();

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
        Assert.Null(Store.Load());
    }
}
