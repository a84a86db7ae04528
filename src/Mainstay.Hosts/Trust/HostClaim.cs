using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Trust;

/// <summary>One command at a time changes a host. Its claim ends by itself where the command is cut off.</summary>
public sealed class HostClaim(HostPaths paths, TimeProvider clock)
{
    /// <summary>How long a claim holds without being renewed.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);

    private string FilePath => Path.Combine(paths.RunDir, "claim");

    /// <summary>Takes or renews the claim.</summary>
    /// <param name="origin">The host that the command runs on; a lock there keeps its own commands apart.</param>
    /// <param name="purpose">The command.</param>
    public void Take(string origin, string purpose) => HostFile.Change(FilePath, new JsonObject(), claim =>
    {
        Check(claim, origin);
        (claim["origin"], claim["purpose"], claim["renewed"]) = (origin, purpose, clock.GetTimestamp());
    });

    /// <summary>Gives it up.</summary>
    public void Release(string origin) => HostFile.Change(FilePath, new JsonObject(), claim =>
    {
        if (claim.TextAt("origin") == origin) claim.Clear();
    });

    /// <summary>Refuses a change while another has the claim.</summary>
    public void Check(string? origin) => Check(HostFile.ReadJson(FilePath), origin);

    private void Check(JsonNode? claim, string? origin)
    {
        if (claim.TextAt("origin") is not { } holder || holder == origin
            || clock.GetElapsedTime(claim.NumberAt("renewed")).Duration() >= Lease)
        {
            return;
        }

        throw new HostException(Message.Of(
            "host-busy",
            $"busy with '{claim.TextAt("purpose"):purpose}' from {holder:holder}: try again when that command has ended. "
            + $"The lock expires after {Lease.TotalSeconds.ToString("0"):seconds} s without contact"));
    }
}
