using Mainstay.Agents;

namespace Mainstay.Cli.Tests;

/// <summary>A host with only the built-in agents, so that a result does not depend on what is installed.</summary>
internal static class NoAgents
{
    public static AgentOptions Options { get; } = new()
    {
        NodeName = "n1",
        OcfRoot = "/nonexistent",
        InitDirectory = "/nonexistent",
        FenceDirectories = [],
        EnvironmentFiles = [],
    };
}
