namespace Mainstay.Operations.Takeover;

/// <summary>Which daemons of a node start by themselves.</summary>
/// <param name="Name">The node.</param>
/// <param name="Enabled">The units that start at boot, by the names that they have in Pacemaker's stack.</param>
/// <param name="RunsAgent">Whether pcsd or the node agent runs.</param>
public sealed record NodeStartup(string Name, IReadOnlyList<string> Enabled, bool RunsAgent);
