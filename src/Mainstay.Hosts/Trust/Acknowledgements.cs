using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>The acknowledged incidents in the <see cref="AccessBook"/>.</summary>
public sealed class Acknowledgements(HostPaths paths, TimeProvider clock)
{
    private const string Prefix = "acknowledged/";
    private const int NameLengthMax = 255;
    private const int CountMax = 2000;
    private readonly AccessBook _book = new(paths, clock);

    /// <summary>All that are not forgotten yet.</summary>
    public IReadOnlyList<IncidentAcknowledgement> All =>
        [.. _book.All(Prefix).Select(entry => ContractJson.Read<IncidentAcknowledgement>(entry.Value.ToJsonString()))];

    /// <summary>Stores one on this host.</summary>
    /// <exception cref="ApiException">It is about the future, or there are too many.</exception>
    public void Add(IncidentAcknowledgement acknowledgement)
    {
        // An acknowledgement of the future would hide incidents that nobody has seen.
        var isPast = acknowledgement.Detected > 0 && acknowledgement.Detected <= clock.GetUtcNow().ToUnixTimeMilliseconds();
        if (!isPast || acknowledgement.Observer.Length > NameLengthMax || acknowledgement.Node?.Length > NameLengthMax)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "acknowledgement-invalid", "this is not a past incident: copy its node and its time from /incidents"));
        }

        // Every request reads the whole book. One entry for all incidents up to a time is always possible.
        if (acknowledgement.Node is not null && _book.All(Prefix).Count() >= CountMax)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "acknowledgements-too-many", $"{CountMax:limit} incidents are acknowledged one by one: acknowledge all at once"));
        }

        var key = acknowledgement.Node is { } node ? $"{Prefix}{acknowledgement.Detected}/{node}" : Prefix + "all";
        var earlier = All.FirstOrDefault(known => known.Node is null);
        if (acknowledgement.Node is null && earlier?.Detected >= acknowledgement.Detected) return;
        var end = acknowledgement.Detected + (IncidentAcknowledgement.LifetimeDays * TimeSpan.MillisecondsPerDay);
        _book.Set(key, JsonNode.Parse(ContractJson.Write(acknowledgement)), end);
    }
}
