namespace Mainstay.Operations.Guided;

/// <summary>What <c>fencing setup</c> is asked for.</summary>
/// <param name="Method">The word watchdog, the word sbd or a fence agent. It is null if the command is to propose one.</param>
/// <param name="Parameters">The parameters of the fence agent.</param>
/// <param name="Map">The plug of each node, or the address of its management board.</param>
/// <param name="Nodes">The nodes that get the device. An empty list means all members.</param>
public sealed record FencingWish(
    string? Method, IReadOnlyDictionary<string, string> Parameters, IReadOnlyDictionary<string, string> Map, IReadOnlyList<string> Nodes);
