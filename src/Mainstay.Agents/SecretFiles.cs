using System.Diagnostics.CodeAnalysis;
using System.Text;
using Mainstay.Cib;

namespace Mainstay.Agents;

/// <summary>
/// A node's CIB secrets (spec/manager.md section 21): <c>RESOURCE/PARAMETER</c> holds the value that <c>lrm://</c> stands for in the
/// configuration, <c>PARAMETER.sign</c> the MD5 hash of the value without white space at its end. Only root reads them.
/// </summary>
/// <param name="directory">The folder of all resources.</param>
public sealed class SecretFiles(string directory)
{
    /// <summary>The placeholder for a secret in the configuration.</summary>
    public const string Marker = "lrm://";

    /// <summary>The default folder of the secrets. It also holds secrets left by Pacemaker.</summary>
    public const string DefaultDirectory = SecretsFolder.Usual;

    private const string SignatureSuffix = ".sign";
    private const string TemporarySuffix = ".tmp";
    private const UnixFileMode OwnerFile = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode OwnerFolder = OwnerFile | UnixFileMode.UserExecute;

    /// <summary>The secrets folder of a manager. A manager with its own state directory has its own secrets.</summary>
    public static string DirectoryFor(string stateDirectory) => SecretsFolder.Of(stateDirectory);

    /// <summary>Whether a resource id or a parameter can name a file here.</summary>
    public static bool IsName([NotNullWhen(true)] string? name) =>
        name is { Length: > 0 and < 200 }
        && name[0] != '.'
        && !name.AsSpan().ContainsAny('/', '\0', '\n')
        && !name.EndsWith(SignatureSuffix, StringComparison.Ordinal)
        && !name.EndsWith(TemporarySuffix, StringComparison.Ordinal);

    /// <summary>The hash that is kept beside a value.</summary>
    public static string Hash(string value)
    {
        ArgumentNullException.ThrowIfNull(value);

        // OpenSSL has no MD5 in FIPS mode. The hash only detects unequal copies, and the file's format is fixed.
        Span<byte> digest = stackalloc byte[Md5.Size];
        Md5.Hash(Encoding.UTF8.GetBytes(value.TrimEnd()), digest);
        return Convert.ToHexStringLower(digest);
    }

    /// <summary>Reads a secret from disk. Returns null if it does not exist.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not read the secret.</exception>
    public Secret? Find(string resource, string parameter)
    {
        if (!IsName(resource) || !IsName(parameter)) return null;
        var path = Path.Combine(directory, resource, parameter);
        try
        {
            var value = File.ReadAllText(path).TrimEnd();
            var time = new DateTimeOffset(File.GetLastWriteTimeUtc(path)).ToUnixTimeSeconds();
            var signature = File.Exists(path + SignatureSuffix) ? File.ReadAllText(path + SignatureSuffix).Trim() : string.Empty;
            return new Secret(resource, parameter, value, time, signature == Hash(value));
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>All secrets, in ordinal order.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not read the secrets.</exception>
    public IReadOnlyList<Secret> List()
    {
        if (!Directory.Exists(directory)) return [];
        return
        [
            .. Directory.GetDirectories(directory)
                .Order(StringComparer.Ordinal)
                .SelectMany(folder => Directory.GetFiles(folder).Order(StringComparer.Ordinal))
                .Select(file => Find(Path.GetFileName(Path.GetDirectoryName(file)) ?? string.Empty, Path.GetFileName(file)))
                .OfType<Secret>(),
        ];
    }

    /// <summary>Writes a secret with its hash.</summary>
    /// <exception cref="IOException">
    /// The write failed. An agent finds the old value, or a value that does not match its hash.
    /// </exception>
    /// <exception cref="UnauthorizedAccessException">This user may not write the secret.</exception>
    public void Write(string resource, string parameter, string value, long time)
    {
        ArgumentNullException.ThrowIfNull(value);
        if (!IsName(resource) || !IsName(parameter)) throw new IOException($"'{resource}/{parameter}' cannot name a file");
        var folder = Path.Combine(directory, resource);

        // Only these two folders are private, because other users need their parent folders.
        DurableFile.CreateDirectory(directory, OwnerFolder);
        DurableFile.CreateDirectory(folder, OwnerFolder);
        var path = Path.Combine(folder, parameter);
        var options = FileWriteOptions.Secret with { Modified = DateTimeOffset.FromUnixTimeSeconds(time) };
        DurableFile.Write(path, Encoding.UTF8.GetBytes(value.TrimEnd()), options);
        DurableFile.Write(path + SignatureSuffix, Encoding.UTF8.GetBytes(Hash(value)), options);
    }

    /// <summary>Deletes a secret, and its resource's folder with the last one.</summary>
    /// <exception cref="IOException">The files cannot be deleted.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not delete the secret.</exception>
    public void Delete(string resource, string parameter)
    {
        var folder = Path.Combine(directory, resource);
        if (!IsName(resource) || !IsName(parameter) || !Directory.Exists(folder)) return;
        File.Delete(Path.Combine(folder, parameter));
        File.Delete(Path.Combine(folder, parameter + SignatureSuffix));
        DurableFile.FlushDirectory(folder);
        if (!Directory.EnumerateFileSystemEntries(folder).Any()) Directory.Delete(folder);
    }

    /// <summary>Does what <see cref="TryResolve"/> does, but waits for the end of a shortage. The result is null for a failure.</summary>
    internal async Task<IReadOnlyDictionary<string, string>?> ResolveAsync(
        string resource, IReadOnlyDictionary<string, string> parameters, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(timeout > TimeSpan.Zero ? timeout : TimeSpan.Zero);
        try
        {
            return await Shortage.RetryAsync(
                () => Task.FromResult(TryResolve(resource, parameters, out var resolved) ? resolved : null), limit.Token);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>
    /// The parameters with secrets in place of <see cref="Marker"/>. False if one is missing or does not match its
    /// hash.
    /// </summary>
    /// <exception cref="IOException">A <see cref="Shortage"/> keeps a secret from being read.</exception>
    internal bool TryResolve(
        string resource, IReadOnlyDictionary<string, string> parameters, out IReadOnlyDictionary<string, string> resolved)
    {
        resolved = parameters;
        if (!parameters.Values.Contains(Marker, StringComparer.Ordinal)) return true;
        var result = new Dictionary<string, string>(parameters, StringComparer.Ordinal);
        var isComplete = true;
        foreach (var name in parameters.Where(parameter => parameter.Value == Marker).Select(parameter => parameter.Key))
        {
            try
            {
                // Instances of a clone (db:0) have the secrets of the resource that the configuration names.
                var secret = Find(resource, name) ?? Find(resource.Split(':')[0], name);
                if (secret is { IsIntact: true }) result[name] = secret.Value;
                else isComplete = false;
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException && !Shortage.Is(exception))
            {
                isComplete = false;
            }
        }

        // A stop runs even if a secret is missing, and it may need only the others.
        resolved = result;
        return isComplete;
    }
}

/// <summary>A secret of one node.</summary>
/// <param name="Resource">Resource id.</param>
/// <param name="Parameter">Parameter name.</param>
/// <param name="Value">The value. Never for a log or an error text.</param>
/// <param name="Time">When it was set (seconds since 1970).</param>
/// <param name="IsIntact">Whether the value matches its stored hash. Agents get only intact secrets.</param>
public sealed record Secret(string Resource, string Parameter, string Value, long Time, bool IsIntact)
{
    /// <summary>The secret without its value.</summary>
    public override string ToString() => $"{Resource}/{Parameter}";
}
