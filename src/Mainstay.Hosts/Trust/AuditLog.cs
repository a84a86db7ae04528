using System.Text;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Hosts.Calls;

namespace Mainstay.Hosts.Trust;

/// <summary>Who has asked this host's agent for which change, and how it ended: a line of JSON each.</summary>
public sealed class AuditLog(HostPaths paths, TimeProvider clock)
{
    private const string Written = "written";
    private const int SizeMax = 8 << 20;
    private const int ShownMax = 1000;
    private const int TextLengthMax = 4000;
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);
    private readonly string _file = paths.OfAgent("audit.log");

    /// <summary>Adds an entry. A full log takes the place of the one before it.</summary>
    /// <exception cref="HostException">It cannot be written.</exception>
    public void Add(string caller, string source, string action, string outcome)
    {
        var entry = new AuditEntry(clock.GetUtcNow().ToUnixTimeMilliseconds(), paths.Name, Cut(caller), source, Cut(action), outcome);
        try
        {
            using var held = HostFile.Lock(_file);
            if (new FileInfo(_file) is { Exists: true, Length: > SizeMax }) HostFile.Move(_file, _file + ".1");
            if (!File.Exists(_file)) HostFile.Write(_file, "");
            Append(ContractJson.Write(entry));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new HostException(Message.Of(
                "audit-log-unwritable", $"the audit log cannot be written: {error.Message:reason}"));
        }

        static string Cut(string text) => text.Length > TextLengthMax ? text[..TextLengthMax] : text;
    }

    /// <summary>The newest entries of this host.</summary>
    public IReadOnlyList<AuditEntry> Own() =>
        [.. new[] { _file + ".1", _file }.Where(File.Exists).SelectMany(File.ReadLines).TakeLast(ShownMax).SelectMany(Read)];

    /// <summary>
    /// The newest entries of all members, newest first, with the writes of the configuration that the manager knows of, by whatever tool.
    /// A member that does not answer is an entry that says so.
    /// </summary>
    public IReadOnlyList<AuditEntry> OfCluster()
    {
        var others = MemberCalls.Ask(paths, () => OwnCalls.Audit.With(NoData.Value)).SelectMany(one => one.Failure is null
            ? one.Answer!
            : [new AuditEntry(clock.GetUtcNow().ToUnixTimeMilliseconds(), one.Node, "", "", one.Failure, ApiCodes.Unreachable)]);
        return [.. Writes().Concat(others).Concat(Own()).Reverse().OrderByDescending(entry => entry.Time).Take(ShownMax)];
    }

    private void Append(string line)
    {
        using var file = File.OpenHandle(_file, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        var length = RandomAccess.GetLength(file);

        // A full disk or a power cut may have left half a line, which must not spoil this one.
        Span<byte> last = [(byte)'\n'];
        if (length > 0) RandomAccess.Read(file, last, length - 1);
        RandomAccess.Write(file, Encoding.UTF8.GetBytes(last[0] == '\n' ? $"{line}\n" : $"\n{line}\n"), length);

        // A node that is fenced gets no time to write its cache.
        DurableFile.Flush(file, _file);
    }

    private IEnumerable<AuditEntry> Writes()
    {
        try
        {
            return new ManagerClient(paths.ManagerSocket).GetHistoryAsync().WaitAsync(s_patience).GetAwaiter().GetResult()
                .Where(one => one.User.Length > 0).Reverse()
                .Select(EntryOf);
        }
        catch (Exception error) when (error is ManagerException or TimeoutException)
        {
            return [];
        }
    }

    private static AuditEntry EntryOf(CibRevision revision)
    {
        var isFromApi = revision.Client.StartsWith(RevisionView.ApiClientPrefix, StringComparison.Ordinal);
        var action = $"{revision.Client}: {revision.Version}";
        return new AuditEntry(
            revision.Written * 1000, revision.Origin, revision.User, isFromApi ? "api" : "local", action, Written);
    }

    // A power cut may have left half a line.
    private static AuditEntry[] Read(string line)
    {
        try
        {
            return [ContractJson.Read<AuditEntry>(line)];
        }
        catch (ApiException)
        {
            return [];
        }
    }
}
