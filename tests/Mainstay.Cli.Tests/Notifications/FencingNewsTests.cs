using static Mainstay.Cli.Tests.Notifications.VirtualCluster;

namespace Mainstay.Cli.Tests.Notifications;

public sealed class FencingNewsTests
{
    private readonly VirtualCluster _cluster = new();

    [Theory]
    [InlineData(0, "succeeded", "n2 was fenced.")]
    [InlineData(20, "succeeded", "n2 was fenced.")]
    [InlineData(20, "failed", "n2 could not be fenced.")]
    public void A_fencing_after_a_failed_stop_is_the_title_of_a_message_within_ten_seconds(int seconds, string outcome, string title)
    {
        _cluster.Fail();
        _cluster.Run(seconds * Second);
        _cluster.Fence("n2", outcome);
        _cluster.Run(10 * Second);
        Assert.Equal($"[shop] {title}", _cluster.Mails[^1].Title);
        Assert.StartsWith("web failed on n2.", _cluster.Mails[^1].Body());

        _cluster.Recover();
        _cluster.Run(Hour);
        string[] told = seconds == 0 ? [title] : [title, "web failed on n2."];
        Assert.Equal(told.Concat(told.Select(one => $"Resolved: {one}")).Order(), _cluster.Titles.Order());
    }

    [Fact]
    public void Each_fencing_in_a_series_of_failures_is_told()
    {
        for (var failure = 0; failure < 6; failure++)
        {
            _cluster.Fail();
            if (failure is 2 or 4) _cluster.Fence("n2");
            _cluster.Recover();
            _cluster.Run(failure is 2 or 4 ? Second : 20 * Second);
        }

        Assert.Equal(["web failed on n2.", "n2 was fenced.", "n2 was fenced."], _cluster.Titles);
    }

    [Fact]
    public void A_fencing_that_waits_for_the_arbiter_is_no_second_incident()
    {
        _cluster.PowerOff("n1");
        _cluster.Run(20 * Second);
        _cluster.Fence("n1");
        _cluster.Recover();
        _cluster.Run(Hour);

        Assert.Equal(["n1 was lost.", "Resolved: n1 was lost and was fenced."], _cluster.Titles);
    }

    [Fact]
    public void The_loss_of_a_node_names_its_fencing_and_each_later_fencing_in_that_incident_is_told_too()
    {
        _cluster.PowerOff("n1");
        foreach (var target in new[] { "n1", "n3", "n3", "n1" })
        {
            _cluster.Fence(target);
            _cluster.Run(Minute);
        }

        Assert.Equal(["n1 was lost and was fenced.", "n3 was fenced.", "n3 was fenced.", "n1 was fenced."], _cluster.Titles);
    }
}
