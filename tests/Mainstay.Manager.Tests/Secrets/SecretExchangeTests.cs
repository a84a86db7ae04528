using Mainstay.Agents;
using Mainstay.Manager.Secrets;
using Mainstay.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests.Secrets;

/// <summary>CIB secrets are the same on all nodes, whoever was away when (spec/manager.md section 21).</summary>
public sealed class SecretExchangeTests : IDisposable
{
    private static readonly SecretName Password = new("db", "passwd");
    private readonly TemporaryFolder _folder = new();
    private readonly SharedRing _ring = new();

    public void Dispose() => _folder.Dispose();

    private SecretFiles FilesOf(uint node) => new(_folder[$"{node}/secrets"]);

    private async Task<Node> StartAsync(uint id)
    {
        var node = new Node(_ring, id, new SecretBook(FilesOf(id), new SecretFiles(_folder[$"{id}/deleted"])));
        await node.Exchange.Ready.WaitAsync(TestContext.Current.CancellationToken);
        return node;
    }

    private sealed class Node : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stopping = new();
        private readonly Task _running;

        public Node(SharedRing ring, uint id, SecretBook book)
        {
            Exchange = new SecretExchange(_ => Task.FromResult(ring.Connect(id)), "test", id, book, NullLogger.Instance);
            _running = Task.Run(() => Exchange.RunAsync(_stopping.Token));
        }

        public SecretExchange Exchange { get; }

        public Task<SecretSpread> SetAsync(string? value) => Exchange.ChangeAsync(Password, value, TestContext.Current.CancellationToken);

        public async ValueTask DisposeAsync()
        {
            await _stopping.CancelAsync();
            await _running.ContinueWith(static _ => { }, TaskScheduler.Default);
            _stopping.Dispose();
        }
    }

    [Fact]
    public async Task A_change_is_on_every_node_when_it_is_answered_and_for_root_only()
    {
        await using var one = await StartAsync(1);
        await using var two = await StartAsync(2);

        // Only an answer of the first node proves that it has seen the second one join.
        await two.Exchange.SpreadAsync(TestContext.Current.CancellationToken);
        var spread = await one.SetAsync("sekret");
        Assert.Equal([1u, 2u], spread.Nodes.Keys);
        Assert.All(spread.Nodes.Values, Assert.Null);
        var file = _folder["2/secrets/db/passwd"];
        Assert.Equal("sekret", await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        Assert.Equal("3d3d0d8bc049e2bff8c834b3efa44b54", await File.ReadAllTextAsync(file + ".sign", TestContext.Current.CancellationToken));
        foreach (var path in (ReadOnlySpan<string>)[file, file + ".sign"])
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
        }

        Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(_folder["2/secrets"]) & (UnixFileMode)0b111_111);
        await two.SetAsync(null);
        Assert.Null(FilesOf(1).Find("db", "passwd"));
        Assert.False(Directory.Exists(_folder["1/secrets/db"]));
    }

    [Fact]
    public async Task Who_was_away_gets_what_it_lacks_and_brings_nothing_back()
    {
        FilesOf(1).Write("left", "by-pacemaker", "old", 1000);
        await using var one = await StartAsync(1);
        await using (var two = await StartAsync(2))
        {
            Assert.Equal("old", FilesOf(2).Find("left", "by-pacemaker")?.Value);
            await one.SetAsync("first");
            await one.Exchange.ChangeAsync(new SecretName("db", "gone"), "x", TestContext.Current.CancellationToken);
        }

        await one.SetAsync("second");
        await one.Exchange.ChangeAsync(new SecretName("db", "gone"), null, TestContext.Current.CancellationToken);
        Assert.Equal("first", FilesOf(2).Find("db", "passwd")?.Value);
        await using var again = await StartAsync(2);
        Assert.Equal("second", FilesOf(2).Find("db", "passwd")?.Value);
        Assert.Null(FilesOf(2).Find("db", "gone"));
        Assert.Null(FilesOf(1).Find("db", "gone"));
    }

    [Fact]
    [Suite(Suite.Long)]
    public async Task Secrets_that_are_too_much_for_one_message_come_one_after_the_other()
    {
        // Six bytes each in a message.
        var value = new string('+', SecretExchange.ValueSizeMax);
        for (var number = 0; number < 3; number++) FilesOf(1).Write("keys", $"key{number}", value, 1000);
        await using var one = await StartAsync(1);
        await using var two = await StartAsync(2);
        Assert.Equal(3, FilesOf(2).List().Count(secret => secret.Value == value));
        Assert.Equal([1u, 2u], (await one.Exchange.SpreadAsync(TestContext.Current.CancellationToken)).Nodes.Keys);
    }

    [Fact]
    public async Task A_damaged_copy_is_replaced_and_a_node_can_be_made_the_one_that_counts()
    {
        await using var one = await StartAsync(1);
        await one.SetAsync("right");
        FilesOf(2).Write("db", "passwd", "wrong", 1000);
        await File.WriteAllTextAsync(_folder["2/secrets/db/passwd.sign"], "no", TestContext.Current.CancellationToken);
        await using var two = await StartAsync(2);
        Assert.Equal(("right", true), (FilesOf(2).Find("db", "passwd")?.Value, FilesOf(2).Find("db", "passwd")?.IsIntact));

        FilesOf(2).Write("db", "passwd", "by hand", 1000);
        await two.Exchange.SpreadAsync(TestContext.Current.CancellationToken);
        Assert.Equal("by hand", FilesOf(1).Find("db", "passwd")?.Value);
    }

    [Fact]
    public async Task A_node_that_cannot_store_it_says_so()
    {
        await using var one = await StartAsync(1);
        await using var two = await StartAsync(2);

        // Only an answer of the first node proves that it has seen the second one join.
        await two.Exchange.SpreadAsync(TestContext.Current.CancellationToken);
        Directory.CreateDirectory(_folder["2"]);
        await File.WriteAllTextAsync(_folder["2/secrets"], "in the way", TestContext.Current.CancellationToken);
        var spread = await one.SetAsync("sekret");
        Assert.Null(spread.Nodes[1]);
        Assert.NotNull(spread.Nodes[2]);
        Assert.DoesNotContain("sekret", spread.Nodes[2], StringComparison.Ordinal);
    }
}
