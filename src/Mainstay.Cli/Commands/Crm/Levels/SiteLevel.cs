using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>crm site</c> changes and shows the tickets of this site.</summary>
internal static class SiteLevel
{
    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("ticket", "grant|revoke|standby|activate|show|time|delete TICKET",
            "Grant, revoke or show a ticket in this cluster"
            + "\nNothing checks the other sites. If two sites have the ticket, both run its resources, which can "
            + "corrupt their data. Revoking a ticket stops its resources or fences their nodes, as the loss-policy "
            + "says. Where booth manages the ticket, use 'mainstay booth ticket' instead. "
            + "To grant or revoke a ticket, you must confirm these risks with 'crm --force'.",
            CrmEffect.ActsOnCluster, Example: "ticket grant site-a", Ticket, 2, 2),
    ];

    private static void Ticket(CrmShell shell, string[] args)
    {
        var action = args[0];
        var ticket = args[1];
        switch (action)
        {
            case "show":
                var state = RecordedValue(shell, ticket, "granted") == "true" ? "granted" : "revoked";
                shell.Context.Out.WriteLine($"ticket {ticket} is {state}");
                break;
            case "time":
                ShowTimeOfGrant(shell, ticket);
                break;
            default:
                var code = TicketOutput.Change(shell.Context, ticket, SettingOf(action), shell.IsForced);
                CrmShell.Require(code == NativeExit.Ok);
                break;
        }
    }

    private static TicketSetting SettingOf(string action) => action switch
    {
        "grant" => TicketSetting.Grant,
        "revoke" => TicketSetting.Revoke,
        "standby" => TicketSetting.Standby,
        "activate" => TicketSetting.Activate,
        "delete" => new TicketSetting("granted", Value: null),
        _ => throw new UsageMistake(Message.Of("crm-action-unknown", $"Unknown action {action:word}")),
    };

    private static void ShowTimeOfGrant(CrmShell shell, string ticket)
    {
        var recorded = RecordedValue(shell, ticket, "last-granted");
        var seconds = long.TryParse(recorded, CultureInfo.InvariantCulture, out var number) ? number : 0;
        var time = DateTimeOffset.FromUnixTimeSeconds(seconds).ToOffset(shell.Context.Now.Offset);
        shell.Context.Out.WriteLine($"ticket {ticket} last time granted on {time:ddd MMM dd HH:mm:ss yyyy}");
    }

    private static string RecordedValue(CrmShell shell, string ticket, string name)
    {
        var states = shell.Draft.Cib.Descendants("ticket_state").Where(state => state.Text("id") == ticket);
        return states.Attributes(name).FirstOrDefault()?.Value ?? throw CommandFailure.Of(
            "crm-ticket-without-state", $"apparently nothing to show for ticket {ticket:ticket}");
    }
}
