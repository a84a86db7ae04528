using Mainstay.Cli.Commands.Pcs.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the qdevice commands.</summary>
internal static class QdeviceDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("qdevice setup model net", "[--enable] [--start]", "enable start", ArbiterCommands.SetUp),
        new("qdevice status net", "[--full] [CLUSTER]", "", ArbiterCommands.Status),
        new("qdevice start|stop|kill|enable|disable|destroy net", "", "", ArbiterCommands.Control),
        new("qdevice net-client destroy|setup|import-certificate", "", "", ArbiterCommands.Client),
    ];
}
