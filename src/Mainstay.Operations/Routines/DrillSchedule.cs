using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>
/// Runs drills by a systemd timer on every node. A timer acts only while a cluster property has its calendar. Thus one
/// write changes the schedule, and a timer that is left on some host does nothing.
/// </summary>
public sealed class DrillSchedule(OperationContext context, HostSession session)
{
    private const string Unit = "/etc/systemd/system/mainstay-drill";

    // The timers of all nodes fire for the same drill, each by its own clock.
    private static readonly TimeSpan s_leastDistance = TimeSpan.FromHours(1);
    private readonly CibSource _source = CibSource.Of(context);

    /// <summary>The calendar expression in force, or null.</summary>
    public string? Calendar => RoutineEdits.Property(_source.Read(), ReservedRecords.ScheduleProperty);

    /// <summary>Installs the timer on all nodes, and then puts the schedule into force.</summary>
    public void Set(string calendar)
    {
        Validate(calendar);

        // A rollback puts this text into a script for root, and whoever may set properties can have written it.
        var before = Calendar is { } stored && IsPlain(stored) ? stored : null;
        var nodes = session.Peers.Members;
        var hosts = new LiveRoutineHosts(context, session);
        Peers.All(nodes, node =>
        {
            hosts.CheckReady(node, willReboot: true);
            return true;
        });
        session.Peers.Claim(nodes);
        Peers.AllOrNothing(
            nodes,
            () =>
            {
                Peers.All(nodes, node => Install(node, calendar));
                Write(calendar);
            },
            node => Install(node, before),
            Message.Of("drill-schedule-remedy", "set the schedule again when all nodes answer"));
    }

    /// <summary>Ends the schedule, also while nodes are down.</summary>
    public void Remove()
    {
        if (Calendar is null) return;
        Write("");
        var answers = Peers.Each(session.Peers.Members, node => Install(node, calendar: null));
        foreach (var problem in answers.Select(answer => answer.Problem).OfType<Message>())
        {
            context.Emit(Report.Warning("drill-timer-left", $"{problem:problem}; its timer stays, but does nothing"));
        }
    }

    /// <summary>Runs the drill for which a timer has fired, unless another node does.</summary>
    public void Trigger(string calendar)
    {
        if (Calendar != calendar)
        {
            context.Emit(Report.Info("drill-not-scheduled", "No drill: the cluster does not have this schedule"));
            return;
        }

        var control = new RoutineControl(context, session);
        var latest = control.Latest();
        var isRecent = latest?.Began > (context.Now - s_leastDistance).ToUnixTimeSeconds();
        var request = new Drills(context).MostOverdue() with { IsUnattended = true };
        if (isRecent || !control.TryBeginAfter(latest, request))
        {
            context.Emit(Report.Info(
                "drill-too-soon", "No drill from this node: a drill or rolling work has begun within the last hour"));
        }
    }

    // The text goes through a shell into unit files, where quotes, line ends, $ and % have meanings.
    private static bool IsPlain(string calendar) => calendar.All(character =>
        char.IsAsciiLetterOrDigit(character) || " *-:,./~_+".Contains(character, StringComparison.Ordinal));

    private static void Validate(string calendar)
    {
        if (IsPlain(calendar)
            && HostProgram.Run("systemd-analyze", ["calendar", "--", calendar]) is { Code: 0 } answer
            && !answer.Output.Contains("never", StringComparison.Ordinal))
        {
            return;
        }

        throw CommandFailure.Of(
            "drill-calendar-invalid",
            $"'{calendar:value}' names no future time: write it like 'Sun 03:00', as 'man systemd.time' describes");
    }

    private static string InstallScript(string calendar) => $"""
        set -e
        cat >{Unit}.service <<END
        [Unit]
        Description=Mainstay fencing drill
        [Service]
        Type=oneshot
        ExecStart=mainstay drill schedule trigger "{calendar}"
        END
        cat >{Unit}.timer <<END
        [Unit]
        Description=Schedule of the Mainstay fencing drill
        [Timer]
        OnCalendar={calendar}
        AccuracySec=1s
        [Install]
        WantedBy=timers.target
        END
        systemctl daemon-reload
        systemctl enable --now mainstay-drill.timer
        """;

    private string Install(string node, string? calendar)
    {
        // A timer that stayed loaded would count from its last event, and could fire at once.
        const string Removal = $"""
            systemctl disable --now mainstay-drill.timer 2>/dev/null
            rm -f {Unit}.timer {Unit}.service && systemctl daemon-reload
            """;
        var script = calendar is null ? Removal : $"{Removal}\n{InstallScript(calendar)}";
        return new LiveRoutineHosts(context, session).Shell(node, script).OrFail("changing mainstay-drill.timer");
    }

    private void Write(string calendar) =>
        _source.Edit(draft => RoutineEdits.SetProperty(draft, ReservedRecords.ScheduleProperty, calendar));
}
