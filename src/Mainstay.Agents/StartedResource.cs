namespace Mainstay.Agents;

/// <summary>A resource that was started or found running on this host, and has not been stopped since.</summary>
/// <param name="Id">The id of the resource.</param>
/// <param name="Agent">Its agent.</param>
/// <param name="Parameters">The instance parameters with which it runs.</param>
public sealed record StartedResource(string Id, AgentId Agent, IReadOnlyDictionary<string, string> Parameters);
