using Mainstay.Client;

namespace Mainstay.Operations.History;

/// <summary>The history shows a fork as a change that has taken the dropped changes away, so an undo of it brings them back.</summary>
public static class Forks
{
    /// <summary>Whether a name from the history is that of a fork.</summary>
    public static bool IsFork(string name) => name.StartsWith(ConfigurationFork.Prefix, StringComparison.Ordinal);

    /// <summary>Ends the report of a fork on all members.</summary>
    public static void Settle(OperationContext context, string name) => ManagerRevisions.Of(context).SettleFork(name);
}
