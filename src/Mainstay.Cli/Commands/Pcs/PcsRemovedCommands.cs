namespace Mainstay.Cli.Commands.Pcs;

/// <summary>Commands of older versions that no single command replaces. All others run (OldForms).</summary>
internal static class PcsRemovedCommands
{
    /// <summary>The commands to use instead, or none where the words never were a command.</summary>
    public static string[] ReplacementsOf(List<string> words) => words switch
    {
        ["cluster", "localnode", "add", ..] => ["cluster node add"],
        ["cluster", "localnode", "remove", ..] => ["cluster node delete"],
        ["config", "import-cman", ..] => ["cluster setup"],
        ["config", "export", ..] => ["resource config --output-format=cmd", "config backup"],
        ["pcsd", "clear-auth", ..] => ["host deauth", "pcsd deauth"],
        _ => [],
    };
}
