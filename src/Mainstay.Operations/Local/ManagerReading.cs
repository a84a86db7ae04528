using System.Text;
using Mainstay.Cib;
using Mainstay.Client;

namespace Mainstay.Operations.Local;

/// <summary>
/// One look at the manager. Each part is requested once, at its first use, so the threads of a scrape can share it.
/// Each member throws a <see cref="CommandFailure"/> if the manager has not answered.
/// </summary>
/// <param name="context">The caller.</param>
/// <param name="isBrief">Whether the CIB leaves out the probes that have found nothing.</param>
public sealed class ManagerReading(OperationContext context, bool isBrief)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    private readonly Lazy<ManagerStatus> _status = new(() => ReadStatus(context));

    private readonly Lazy<IReadOnlyList<FencingEvent>> _fencing =
        new(() => LocalManager.Ask(context, static (client, token) => client.GetFencingHistoryAsync(token)));

    private readonly Lazy<byte[]> _cib = new(() => Encoding.UTF8.GetBytes(LocalManager.Ask(
        context, (client, token) => isBrief ? client.GetBriefCibAsync(token) : client.GetCibAsync(scope: null, token))));

    /// <summary>What the manager says of its work.</summary>
    public ManagerStatus Status => _status.Value;

    /// <summary>The fencing history.</summary>
    public IReadOnlyList<FencingEvent> Fencing => _fencing.Value;

    /// <summary>Returns a document of the caller's own.</summary>
    public CibDocument ParseCib() => CibDocument.ParseForPlanning(_cib.Value, "the running cluster").DocumentOrThrow();

    // A manager that hangs must not hang the check that is to say so.
    private static ManagerStatus ReadStatus(OperationContext context)
    {
        try
        {
            return LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token).WaitAsync(s_timeout, token));
        }
        catch (TimeoutException)
        {
            throw CommandFailure.Of(
                "health-manager-silent",
                $"mainstay-manager has not answered within {s_timeout.TotalSeconds:seconds} s",
                exitCode: NativeExit.Disconnected);
        }
    }
}
