using Mainstay.Hosts;
using Mainstay.Operations.Notifications;

namespace Mainstay.Cli.Tests.Notifications;

public sealed class LedgerStoreTests
{
    [Theory]
    [InlineData("n2")]
    [InlineData("@local")]
    public void An_old_file_of_the_inbox_does_not_bring_back_a_forgotten_problem(string sender)
    {
        using var folder = new ScratchFolder();
        var paths = new HostPaths($"{folder.Path}/corosync.conf", $"{folder.Path}/state", $"{folder.Path}/run", "n1");
        var files = new NotificationFiles(paths);
        var store = new LedgerStore(paths);
        var offer = Path.Combine(files.Inbox, sender);
        store.Save(NotifierState.Empty);
        var ledger = NotificationLedger.Empty with { Topics = [new(TopicKind.Runs, "web") { IsOpen = true }] };
        HostFile.Write(offer, NotificationJson.Write(ledger));
        Assert.Single(store.Load().Ledger.Topics);

        File.SetLastWriteTimeUtc(offer, File.GetLastWriteTimeUtc(files.State).AddDays(-30));
        Assert.Empty(store.Load().Ledger.Topics);
    }
}
