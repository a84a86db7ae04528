using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Node.Api;

/// <summary>
/// Writes to the audit log and to the agent's log. Write errors are only logged, because a full disk must not prevent
/// repairs to the cluster.
/// </summary>
internal sealed class Auditor(HostPaths paths, TimeProvider clock, TextWriter log)
{
    private readonly AuditLog _file = new(paths, clock);

    /// <summary>Notes what a caller has asked for.</summary>
    public void Add(Caller caller, string action, string outcome) => Add(caller.View.Name, caller.Source, action, outcome);

    /// <inheritdoc cref="Add(Caller, string, string)"/>
    public void Add(string caller, string source, string action, string outcome)
    {
        Log($"{source}: {caller}: {action}: {outcome}");
        try
        {
            _file.Add(caller, source, action, outcome);
        }
        catch (HostException error)
        {
            Log(error.Message);
        }
    }

    /// <summary>
    /// Writes a line to the agent's log. Control characters are replaced, so that a caller cannot forge a line.
    /// </summary>
    public void Log(string message) =>
        log.WriteLine($"{clock.GetUtcNow():s}Z {string.Concat(message.Take(4000).Select(c => char.IsControl(c) ? ' ' : c))}");
}
