using System.Globalization;
using Mainstay.Ring.Core.Map;

namespace Mainstay.Ring;

/// <summary>The statistics map's values for one connection.</summary>
/// <param name="Service">Corosync's number of the service.</param>
/// <param name="ProcessId">The client's process.</param>
/// <param name="Token">Tells the connections of one process apart.</param>
internal sealed record ClientStatistics(int Service, uint ProcessId, string Token)
{
    public required string ProcessName { get; init; }

    public required ulong Requests { get; init; }

    public required ulong Responses { get; init; }

    public required ulong Dispatched { get; init; }

    public required bool IsStalled { get; init; }

    /// <summary>The bytes that wait to be sent.</summary>
    public required uint Queued { get; init; }

    public ulong Stalls { get; init; }

    /// <summary>The name of a process as the kernel knows it; empty if the process has ended.</summary>
    public static string NameOf(uint processId)
    {
        try
        {
            return File.ReadAllText($"/proc/{processId}/comm").TrimEnd('\n');
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return string.Empty;
        }
    }

    /// <summary>The connection's keys with their values.</summary>
    public IEnumerable<(string Key, MapValue Value)> Entries()
    {
        var prefix = string.Create(CultureInfo.InvariantCulture, $"stats.ipcs.service{Service}.{ProcessId}.{Token}.");
        yield return (prefix + "dispatched", MapValue.Of(Dispatched));
        yield return (prefix + "flow_control", MapValue.Of(IsStalled ? 1u : 0u));
        yield return (prefix + "flow_control_count", MapValue.Of(Stalls));
        yield return (prefix + "invalid_request", MapValue.Of(0UL));
        yield return (prefix + "overload", MapValue.Of(0UL));
        yield return (prefix + "procname", MapValue.Of(ProcessName));
        yield return (prefix + "queued", MapValue.Of(Queued));
        yield return (prefix + "queueing", MapValue.Of(Queued > 0 ? 1 : 0));
        yield return (prefix + "recv_retries", MapValue.Of(0UL));
        yield return (prefix + "requests", MapValue.Of(Requests));
        yield return (prefix + "responses", MapValue.Of(Responses));
        yield return (prefix + "send_retries", MapValue.Of(0UL));
        yield return (prefix + "sent", MapValue.Of((uint)(Dispatched + Responses)));
    }
}
