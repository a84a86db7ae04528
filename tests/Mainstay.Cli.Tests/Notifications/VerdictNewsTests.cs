using Mainstay.Api;
using Mainstay.Cli.Tests.Health;
using static Mainstay.Api.VerdictAnswer;
using static Mainstay.Cli.Tests.Notifications.VirtualCluster;

namespace Mainstay.Cli.Tests.Notifications;

/// <summary>The messages about changed answers and a long maintenance.</summary>
public sealed class VerdictNewsTests
{
    private readonly VirtualCluster _cluster = new();

    [Fact]
    public void Planned_moves_and_the_surveys_after_them_send_nothing()
    {
        for (var move = 0; move < 10; move++)
        {
            Hold(Verdict("web", No, No, BlockerKind.Starting), 3 * Minute);
            Hold(Verdict("web", survives: Unknown), Minute);
            Hold(Verdict("web", survives: No), 50 * Second);
            Hold(Verdict("web"), 2 * Minute);
        }

        Assert.Empty(_cluster.Titles);
    }

    [Fact]
    public void A_lasting_outage_is_told_with_its_cause_and_again_when_the_cause_changes()
    {
        Hold(Verdict("web", No, No, BlockerKind.Fencing), 10 * Minute);
        Hold(Verdict("web", No, No, BlockerKind.Maintenance), 10 * Minute);
        Hold(Verdict("web", No, No, BlockerKind.Starting), 2 * Minute);
        Hold(Verdict("web"), 15 * Minute);
        Assert.Equal(["web does not run.", "web does not run.", "Resolved: web runs again."], _cluster.Titles);
        Assert.Equal(
            "The cause is Fencing.\nWhat you can do, the safest first:\n- End the Fencing.\n    mainstay end Fencing", _cluster.Mails[0].Body());
        Assert.Contains("mainstay end Maintenance", _cluster.Mails[1].Body());
    }

    [Fact]
    public void A_volume_that_is_degraded_blocked_or_waiting_is_told_with_its_reason()
    {
        Hold(Volume(SampleVolume.Facts(SampleVolume.Alone, SampleVolume.LonePrimary, SampleVolume.Stale)), 3 * Minute);
        Hold(Volume(SampleVolume.Facts(SampleVolume.Mirrored, SampleVolume.Primary with { IsHanging = true }, null)), 2 * Minute);
        Hold(Volume(SampleVolume.Whole), 30 * Minute);
        Hold(Volume(SampleVolume.Facts(SampleVolume.Alone, null, SampleVolume.Stale)), 30 * Minute);

        var mails = _cluster.Mails.Select(mail => mail.Body()).ToList();
        Assert.Contains("n2 cannot take over: it has no connection", mails[0]);
        Assert.Contains("its disk does not answer", mails[1]);
        Assert.Contains("mainstay volume promote data n2 --accept-data-loss", mails[^1]);

        static ServiceVerdict Volume(Operations.Volumes.VolumeFacts facts) => SampleVolume.Cluster(facts).Check().Services[0];
    }

    [Fact]
    public void An_outage_with_two_causes_has_the_ways_out_of_both()
    {
        var fencing = Verdict("web", No, No, BlockerKind.Fencing);
        var standby = Verdict("web", No, No, BlockerKind.Standby);

        Hold(fencing with { Blockers = [.. fencing.Blockers, .. standby.Blockers] }, Minute);

        Assert.Matches("(?s)mainstay end Fencing.*mainstay end Standby", Assert.Single(_cluster.Mails).Body());
    }

    [Fact]
    public void A_lost_protection_is_told_once_although_surveys_interrupt_the_answer()
    {
        for (var change = 0; change < 10; change++)
        {
            Hold(Verdict("web", survives: No), 70 * Second);
            Hold(Verdict("web", survives: Unknown), Minute);
        }

        Hold(Verdict("web"), 2 * Minute);
        Assert.Equal(
            ["web would not survive the loss of its node.", "Resolved: web would survive the loss of its node again."], _cluster.Titles);
    }

    [Fact]
    public void A_verdict_that_swings_all_day_sends_a_few_messages()
    {
        for (var swing = 0; swing < 48; swing++)
        {
            Hold(Verdict("web", survives: No), 15 * Minute);
            Hold(Verdict("web"), 15 * Minute);
        }

        Assert.Equal(5, _cluster.Mails.Count);
    }

    [Fact]
    public void An_answer_that_stays_unknown_is_told_after_an_hour_and_ends_with_its_service()
    {
        Hold(Verdict("web", Unknown, Unknown), 59 * Minute);
        Assert.Empty(_cluster.Titles);
        _cluster.Run(3 * Minute);
        Hold(Verdict("web", No, No) with { IsSwitchedOff = true }, 2 * Minute);
        Assert.Equal(["It is unknown whether web runs.", "Resolved: web was disabled or deleted."], _cluster.Titles);
    }

    [Fact]
    public void Forty_services_with_one_cause_are_one_message_that_names_it_once()
    {
        for (var number = 0; number < 40; number++) _cluster.Services[$"s{number}"] = Verdict($"s{number}", No, No, BlockerKind.Standby);
        _cluster.Run(Hour);
        var mail = Assert.Single(_cluster.Mails);
        Assert.Equal("[shop] s0 does not run. (and 39 more)", mail.Title);
        Assert.Single(mail.Body().Split('\n'), line => line == "The cause is Standby.");
    }

    [Fact]
    public void A_maintenance_is_told_only_after_a_day()
    {
        _cluster.Findings.Add(new HealthFinding("maintenance-mode", HealthSeverity.Warning, HealthArea.Cluster, Message.Verbatim("m"))
        {
            Command = "mainstay property set maintenance-mode=false",
            Since = _cluster.Now - (20 * Hour),
        });
        Hold(Verdict("web", Unknown, No), 4 * Hour - Minute);
        Assert.Empty(_cluster.Titles);
        _cluster.Run(Hour);
        _cluster.Findings.Clear();
        Hold(Verdict("web"), 2 * Minute);
        Assert.Equal(
            ["The maintenance of the cluster has lasted a day.", "Resolved: The maintenance of the cluster has ended."], _cluster.Titles);
    }

    private void Hold(ServiceVerdict verdict, long duration)
    {
        _cluster.Services[verdict.Name] = verdict;
        _cluster.Run(duration);
    }
}
