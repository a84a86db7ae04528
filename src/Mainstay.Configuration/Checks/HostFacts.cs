using System.Net;
using Mainstay.Agents;

namespace Mainstay.Configuration.Checks;

/// <summary>What the checks know of this host: its agents, each asked once, and its programs.</summary>
/// <param name="catalog">The agents of the host.</param>
public sealed class HostFacts(IAgentCatalog catalog)
{
    private const UnixFileMode Executable =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private readonly Dictionary<AgentId, AgentMetadata?> _described = [];
    private readonly Dictionary<AgentId, Message?> _hints = [];
    private readonly Dictionary<AgentStandard, List<string>> _types = [];

    /// <summary>
    /// Whether an agent whose name is a path is asked too. This is for names that a user types. A file that is loaded
    /// must not run a program of its choice.
    /// </summary>
    public bool TrustsPaths { get; init; }

    /// <summary>The clock by which rules are evaluated.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Gives the node or arbiter that has an address in the ring's configuration, or null.</summary>
    public Func<string, string?> RingOwnerOf { get; init; } = static _ => null;

    /// <summary>Says whether an address lies in the network of one of this host's interfaces.</summary>
    public Func<IPAddress, bool> HasNetworkOf { get; init; } = HostNetworks.Contain;

    /// <summary>Whether systemd can be asked about its units.</summary>
    public bool HasSystemd => Standards.Contains("systemd", StringComparer.Ordinal);

    private IReadOnlyList<string> Standards => field ??= catalog.Standards();

    /// <summary>Whether the path names a file that can be run.</summary>
    public static bool IsProgram(string path) =>
        File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Executable) != 0);

    /// <summary>The package of an agent that <c>protect</c> needs and some distributions leave out, in brackets; or null.</summary>
    public static Message? PackageHint(AgentId agent) => agent is { Standard: AgentStandard.Ocf, Provider: "heartbeat", Type: "Filesystem" }
        ? Message.Of("hint-agent-package", " (install the package resource-agents, or on Ubuntu resource-agents-extra)")
        : null;

    /// <summary>What an agent says of itself, or null if this host has no such agent.</summary>
    public AgentMetadata? Describe(AgentId agent)
    {
        if (agent.Standard == AgentStandard.Unknown || (!TrustsPaths && ConfiguredAgent.IsPath(agent))) return null;
        if (!_described.TryGetValue(agent, out var metadata))
        {
            metadata = catalog.Describe(agent);
            _described[agent] = metadata;
        }

        return metadata;
    }

    /// <summary>What may have been meant by an agent that this host lacks, in brackets.</summary>
    public Message? Hint(AgentId agent)
    {
        if (!_hints.TryGetValue(agent, out var hint))
        {
            hint = FindHint(agent);
            _hints[agent] = hint;
        }

        return hint;
    }

    private List<string> Types(AgentStandard standard)
    {
        if (!_types.TryGetValue(standard, out var types))
        {
            var providers = standard == AgentStandard.Ocf ? catalog.Providers() : [""];
            types = [.. providers.SelectMany(provider => catalog.Types(standard, provider))];
            _types[standard] = types;
        }

        return types;
    }

    private Message? FindHint(AgentId agent)
    {
        switch (agent.Standard)
        {
            case AgentStandard.Ocf when agent.Type.StartsWith("fence_", StringComparison.Ordinal):
                return Message.Of("did-you-mean", $" (did you mean '{"stonith:" + agent.Type:word}'?)");
            case AgentStandard.Ocf when PackageHint(agent) is { } package:
                return package;
            case AgentStandard.Unknown:
                var classes = string.Join(", ", Standards);
                return Message.Of("hint-agent-classes", $" (the classes are {classes:classes})");
            default:
                return Suggestion.For(agent.Type, Types(agent.Standard));
        }
    }
}
