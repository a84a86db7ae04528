using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Input;

namespace Mainstay.Cli.Tests.Input;

/// <summary>Times as people type them and as logs print them.</summary>
public sealed class MomentTextTests
{
    private static readonly DateTimeOffset s_now = new(2026, 8, 25, 9, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("Aug 23 12:00", "2026-08-23T12:00:00")]
    [InlineData("Aug 24 12:00", "2026-08-24T12:00:00")]
    [InlineData("Dec  3 04:05:06.789", "2025-12-03T04:05:06")]
    [InlineData("Feb 29", "2024-02-29T00:00:00")]
    [InlineData("23 august 2pm", "2026-08-23T14:00:00")]
    [InlineData("12:00 Aug 23", "2026-08-23T12:00:00")]
    [InlineData("8/23 12:00", "2026-08-23T12:00:00")]
    [InlineData("Sun 5 20:46", "2026-07-05T20:46:00")]
    [InlineData("Sun Aug 23 12:00:00 2026", "2026-08-23T12:00:00")]
    [InlineData("Sun Aug 23 12:00:00 UTC 2026", "2026-08-23T12:00:00")]
    [InlineData("Sun, 23 Aug 2026 12:00:00 +0200", "2026-08-23T12:00:00")]
    [InlineData("2007/9/5 12:30", "2007-09-05T12:30:00")]
    [InlineData("09-Sep-07 2:00", "2007-09-09T02:00:00")]
    [InlineData("2011-2-4 3:5:0", "2011-02-04T03:05:00")]
    [InlineData("2026-08-23T12:00:00Z", "2026-08-23T12:00:00")]
    [InlineData("1:00", "2026-08-25T01:00:00")]
    [InlineData("2H", "2026-08-25T07:00:00")]
    public void A_time_is_read_as_written(string text, string expected) => Assert.Equal(expected, $"{MomentText.Parse(text, s_now):s}");

    [Theory]
    [InlineData("Dec 3 30:00")]
    [InlineData("Dec 3 12:60")]
    [InlineData("Feb 30 12:00")]
    [InlineData("Aug 32")]
    [InlineData("Aug 12:00")]
    [InlineData("")]
    public void An_impossible_time_is_refused(string text) => Assert.Null(MomentText.TryParse(text, s_now));

    [Theory]
    [InlineData("Aug 23", "Aug 30", 7)]
    [InlineData("Dec 31", "Jan 2", 2)]
    public void A_period_without_years_ends_after_its_beginning(string from, string to, int days)
    {
        var period = ReportScope.OfPeriod(from, to, s_now);
        Assert.Equal(days, (period.To.Date - period.From.Date).Days);
    }
}
