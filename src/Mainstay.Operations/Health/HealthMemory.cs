using Mainstay.Api;

namespace Mainstay.Operations.Health;

/// <summary>
/// What this node remembers of its last health check. The file is in the run directory, so that a full disk does not
/// stop the check. Only root can read it, because it holds digests of secrets.
/// </summary>
/// <param name="Survey">The last survey.</param>
/// <param name="FirstSeen">Since when each finding of the last check has held, by its key.</param>
public sealed record HealthMemory(HealthSurvey? Survey, IReadOnlyDictionary<string, long> FirstSeen)
{
    /// <summary>The memory of a node that has never checked.</summary>
    public static HealthMemory Empty { get; } = new(null, new Dictionary<string, long>(StringComparer.Ordinal));

    /// <summary>Reads the memory. It is empty if this user cannot read it.</summary>
    public static HealthMemory Load(HostPaths paths)
    {
        try
        {
            return HealthJson.TryRead<HealthMemory>(HostFile.ReadText(paths.HealthFile)) ?? Empty;
        }
        catch (HostException)
        {
            return Empty;
        }
    }

    /// <summary>Gives a finding the earliest time at which it is known to have held.</summary>
    public HealthFinding Date(HealthFinding finding) => FirstSeen.TryGetValue(finding.Key, out var seen)
        ? finding with { Since = Math.Min(seen, finding.Since ?? seen) }
        : finding;

    /// <summary>Notes when new findings were first seen, and forgets those that have ended.</summary>
    public HealthMemory With(HealthReport report, long now)
    {
        var firstSeen = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var finding in report.Findings) firstSeen[finding.Key] = finding.Since ?? now;
        foreach (var service in report.Services.Where(service => service.Blockers.Count > 0))
        {
            firstSeen[OutageKey(service.Name)] = service.DownSince ?? now;
        }

        return this with { FirstSeen = firstSeen };
    }

    /// <summary>When this node first saw the present outage of a service. Its findings can change while it lasts.</summary>
    public long? DownSince(string service) => FirstSeen.TryGetValue(OutageKey(service), out var seen) ? seen : null;

    /// <summary>Stores the memory, unless a check that began later has stored its own meanwhile.</summary>
    /// <exception cref="HostException">The file cannot be written.</exception>
    public void Save(HostPaths paths, long now)
    {
        using var held = HostFile.Lock(paths.HealthFile);
        var storedTime = Load(paths).Survey?.Time;
        if (storedTime > Survey?.Time && storedTime <= now) return;
        HostFile.Write(paths.HealthFile, HealthJson.Write(this));
    }

    private static string OutageKey(string service) => $"outage//{service}/";
}
