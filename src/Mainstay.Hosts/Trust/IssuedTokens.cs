using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Trust;

/// <summary>The tokens and invitations that this host has given out.</summary>
public sealed class IssuedTokens(HostPaths paths, TimeProvider clock)
{
    private string Tokens => paths.OfAgent("pcs_users.conf");

    private string Invitations => paths.OfAgent("invitations");

    /// <summary>Something that nobody can guess.</summary>
    public static string NewSecret() => RandomNumberGenerator.GetHexString(40, lowercase: true);

    /// <summary>A new token of a user, or the given one.</summary>
    public string Issue(string user, string? token = null)
    {
        token ??= NewSecret();
        JsonNode entry = new JsonObject
        {
            ["creation_date"] = $"{clock.GetUtcNow():yyyy-MM-dd HH:mm:ss} +0000",
            ["token"] = token,
            ["username"] = user,
        };
        HostFile.Change(Tokens, new JsonArray(), all => all.Add(entry));
        return token;
    }

    /// <summary>Whose a token is; null for an unknown one.</summary>
    public string? UserOf(string? token) => string.IsNullOrEmpty(token) ? null
        : HostFile.ReadJson(Tokens).ItemsAt().FirstOrDefault(entry => CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(entry.TextAt("token") ?? ""), Encoding.UTF8.GetBytes(token))).TextAt("username");

    /// <summary>Withdraws tokens; none named: all, also the invitations and that of the metrics.</summary>
    public void Revoke(IReadOnlyCollection<string> tokens)
    {
        HostFile.Change(
            Tokens, new JsonArray(),
                all => all.RemoveAll(entry => tokens.Count == 0 || tokens.Contains(entry.TextAt("token"), StringComparer.Ordinal)));
        if (tokens.Count > 0) return;
        HostFile.Delete(Invitations);
        SetForMetrics(null);
    }

    /// <summary>A secret that can be exchanged for a token once, until its end. Only its digest is stored.</summary>
    public string Invite(TimeSpan lifetime)
    {
        var secret = NewSecret();
        ChangeInvitations(open => open[Digest(secret)] = (clock.GetUtcNow() + lifetime).ToUnixTimeSeconds());
        return secret;
    }

    /// <summary>Uses an invitation up.</summary>
    /// <returns>Whether it was good.</returns>
    public bool Redeem(string secret)
    {
        var wasOpen = false;
        ChangeInvitations(open => wasOpen = open.Remove(Digest(secret)));
        return wasOpen;
    }

    /// <summary>Sets the one token that reads metrics and nothing else; null: none does. Only its digest is stored.</summary>
    public void SetForMetrics(string? token)
    {
        if (token is null) HostFile.Delete(paths.MetricsToken);
        else HostFile.Write(paths.MetricsToken, Digest(token));
    }

    /// <summary>Whether a token is that one.</summary>
    public bool ReadsMetrics(string token) => HostFile.ReadText(paths.MetricsToken) == Digest(token);

    /// <summary>What is stored of a secret.</summary>
    internal static string Digest(string secret) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private void ChangeInvitations(Action<JsonObject> change) => HostFile.Change(Invitations, new JsonObject(), open =>
    {
        foreach (var (digest, _) in open.Where(one => one.Value.NumberAt() <= clock.GetUtcNow().ToUnixTimeSeconds()).ToList())
        {
            open.Remove(digest);
        }

        change(open);
    });
}
