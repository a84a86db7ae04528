using Mainstay.Agents;

namespace Mainstay.Manager.Secrets;

/// <summary>
/// Stores this node's secrets with the time of their last change. That is the file's modification time, so it also
/// works for files that Pacemaker left or an administrator copied. Deletions are recorded, so that a returning node
/// cannot restore a deleted secret.
/// </summary>
/// <param name="files">The secrets.</param>
/// <param name="deleted">Empty files that mark deleted secrets.</param>
internal sealed class SecretBook(SecretFiles files, SecretFiles deleted)
{
    /// <summary>
    /// Lists the versions of all known secrets. Damaged copies are omitted, so that another node's copy replaces them.
    /// </summary>
    public List<SecretVersion> List() =>
    [
        .. files.List().Select(secret => new SecretName(secret.Resource, secret.Parameter))
            .Concat(deleted.List().Select(secret => new SecretName(secret.Resource, secret.Parameter)))
            .Distinct()
            .Select(Find)
            .OfType<SecretVersion>(),
    ];

    /// <summary>Reads a secret for sending to other nodes. Returns null if the secret is unknown.</summary>
    public SecretChange? Give(SecretName name) => Find(name) is not { } version ? null
        : new SecretChange(name, version.Time, version.Hash is null ? null : files.Find(name.Resource, name.Parameter)?.Value);

    /// <summary>Creates a change with a later time than this node's version of the secret.</summary>
    public SecretChange Change(SecretName name, string? value, long now) => new(name, Math.Max(now, (Find(name)?.Time ?? 0) + 1), value);

    /// <summary>Applies a change if it is newer than this node's version.</summary>
    /// <returns>Whether anything changed.</returns>
    public bool Take(SecretChange put)
    {
        var (resource, parameter) = put.Name;
        var version = new SecretVersion(put.Name, put.Time, put.Value is null ? null : SecretFiles.Hash(put.Value));
        if (!version.IsNewerThan(Find(put.Name))) return false;
        if (put.Value is { } value)
        {
            files.Write(resource, parameter, value, put.Time);
            deleted.Delete(resource, parameter);
        }
        else
        {
            deleted.Write(resource, parameter, "", put.Time);
            files.Delete(resource, parameter);
        }

        return true;
    }

    /// <summary>
    /// Returns true if another node has a newer value, which must be requested. A newer deletion, or a newer time for
    /// the same value, is applied at once.
    /// </summary>
    public bool Lacks(SecretVersion other)
    {
        var own = Find(other.Name);
        if (!other.IsNewerThan(own)) return false;
        if (other.Hash is not null && other.Hash != own?.Hash) return true;
        var value = other.Hash is null ? null : files.Find(other.Name.Resource, other.Name.Parameter)?.Value;
        Take(new SecretChange(other.Name, other.Time, value));
        return false;
    }

    private SecretVersion? Find(SecretName name)
    {
        var (resource, parameter) = name;
        var present = files.Find(resource, parameter) is { IsIntact: true } secret
            ? new SecretVersion(name, secret.Time, SecretFiles.Hash(secret.Value)) : null;
        var gone = deleted.Find(resource, parameter) is { } grave ? new SecretVersion(name, grave.Time, Hash: null) : null;
        return gone is not null && gone.IsNewerThan(present) ? gone : present;
    }
}
