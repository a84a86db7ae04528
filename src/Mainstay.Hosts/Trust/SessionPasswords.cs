using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Trust;

/// <summary>
/// Ends the sessions that began on this host when their user gets a new password here. The members cannot share this record,
/// because each host has another hash of the same password.
/// </summary>
/// <param name="paths">The files of this host.</param>
/// <param name="clock">The time.</param>
/// <param name="stampOf">Gives a text that changes with a user's password; null if the host has no hash of it.</param>
public sealed class SessionPasswords(HostPaths paths, TimeProvider clock, Func<string, string?> stampOf)
{
    private readonly string _file = paths.OfAgent("session-passwords");

    /// <summary>Records the stamp of the password with which a session has begun.</summary>
    public void Note(string secret, string stamp)
    {
        try
        {
            HostFile.Change(_file, new JsonObject(), stamps => stamps[IssuedTokens.Digest(secret)] = stamp);
        }
        catch (HostException)
        {
            // A full disk must not keep anybody from signing in to repair the cluster.
        }
    }

    /// <summary>Whether a session has begun on this host with a password that has changed since.</summary>
    public bool IsOutdated(Credential credential)
    {
        try
        {
            return credential.IsSession && IsOutdated(credential, HostFile.ReadJson(_file));
        }
        catch (HostException)
        {
            // A damaged file must not lock everybody out. EndOutdated reports it.
            return false;
        }
    }

    /// <summary>Removes those sessions from the access book, so that the other members refuse them too.</summary>
    /// <exception cref="HostException">The record cannot be read or written.</exception>
    public void EndOutdated()
    {
        if (!File.Exists(_file)) return;
        var credentials = new Credentials(paths, clock);
        var noted = HostFile.ReadJson(_file);
        foreach (var session in credentials.Sessions.FindAll(session => IsOutdated(session, noted))) credentials.Remove(session);
        HostFile.Change(_file, new JsonObject(), stamps =>
        {
            var open = credentials.Sessions.Select(session => session.Digest);
            foreach (var ended in stamps.Select(entry => entry.Key).Except(open, StringComparer.Ordinal).ToList()) stamps.Remove(ended);
        });
    }

    private bool IsOutdated(Credential session, JsonNode? stamps) =>
        stamps.TextAt(session.Digest) is { } noted && stampOf(session.Grant.User) is { } present && present != noted;
}
