using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class PreviewReportTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Fact]
    public void A_move_gives_no_warning_of_the_ban_that_it_removes_again() =>
        Assert.Empty(Bans("resource move g"));

    [Fact]
    public void A_move_does_not_hide_the_warning_of_a_ban_that_stays() =>
        Assert.Equal("n1", Assert.Single(Bans("resource ban g n1; resource move g")).Parameters["node"]);

    [Fact]
    public void A_date_that_is_none_is_refused_with_a_code()
    {
        var change = new ChangeRequest { Assumptions = [new("time-is", "soon")] };
        var report = Assert.Single(Assert.Throws<ApiException>(() => _api.Preview(change)).Problem.Reports);
        Assert.Equal("value-invalid", report.Code);
        Assert.Equal("planning-date-invalid", report.Detail?.Code);
    }

    private IEnumerable<ApiReport> Bans(string steps) =>
        _api.Preview(PreviewTests.Change(steps)).Reports.Where(report => report.Detail?.Code == "ban-created");
}
