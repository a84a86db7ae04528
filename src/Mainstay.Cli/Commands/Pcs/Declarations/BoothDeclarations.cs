using Mainstay.Cli.Commands.Pcs.Sites;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the booth commands.</summary>
internal static class BoothDeclarations
{
    private const string Files = "name booth-conf booth-key";

    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("booth setup", "sites ADDRESS ADDRESS... [arbitrators ADDRESS...]", Files, (s, a) => new BoothFiles(s).SetUp(a)),
        new("booth config", "[NODE]", Files, BoothCommands.Config),
        new("booth pull", "NODE", "name", (s, a) => new BoothFiles(s).Pull(a)),
        new("booth sync", "", Files, BoothCommands.Sync),
        new("booth destroy", "", "name", BoothCommands.Destroy),
        new("booth create", "ip ADDRESS", "name dry-run", BoothCommands.Create),
        new("booth delete|remove", "", "name no-stop", BoothCommands.Delete),
        new("booth restart", "", "name", BoothCommands.Restart),
        new("booth status", "", "name", BoothCommands.Status),
        new("booth enable|disable|start|stop", "", "name", BoothCommands.Arbitrator),
        new("booth ticket add", "TICKET [OPTION=VALUE...]", Files, (s, a) => new BoothFiles(s).AddTicket(a)),
        new("booth ticket delete|remove", "TICKET", Files, (s, a) => new BoothFiles(s).RemoveTicket(a)),
        new("booth ticket grant|revoke", "TICKET [SITE]", "name", BoothCommands.Grant),
        new("booth ticket standby|unstandby", "TICKET", "", BoothCommands.Standby),
        new("booth ticket cleanup", "[TICKET]", "name", BoothCommands.CleanUp),
    ];
}
