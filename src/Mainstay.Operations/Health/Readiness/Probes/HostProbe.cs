using System.Collections.Concurrent;
using System.ComponentModel;
using System.Net;
using Mainstay.Agents;
using Mainstay.Agents.Addresses;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>
/// Answers a <see cref="ReadinessRequest"/> on this host. It runs in a process of its own, because a dead disk or
/// directory service can block a thread for good.
/// </summary>
public sealed class HostProbe(OperationContext context, ReadinessRequest request)
{
    private const int ThreadsMax = 6;

    private readonly ConcurrentQueue<Action> _jobs = new();
    private readonly ConcurrentDictionary<string, ServiceAnswer> _services = new(StringComparer.Ordinal);
    private volatile IReadOnlyList<HostObservation>? _host;
    private volatile IReadOnlyList<ListeningSocket>? _listeners;
    private volatile FirewallRules? _firewall;

    /// <summary>The time for all checks together. What has not ended by then is reported as unchecked.</summary>
    public static TimeSpan Limit { get; } = TimeSpan.FromSeconds(15);

    /// <summary>Runs the checks. They start no service, and change nothing.</summary>
    public async Task<ReadinessAnswer> RunAsync()
    {
        await using var runtime = new AgentRuntime(InstalledAgents.Options(context));
        using var ended = new CancellationTokenSource();
        var tools = new ProbeTools(context, request.Provisions, runtime, ended.Token)
        {
            Rivals = request.ChecksBoot ? new(() => FindRivals(context.Cancellation)) : null,
        };
        Plan(tools);
        var workers = Enumerable.Range(0, Math.Min(ThreadsMax, _jobs.Count)).Select(_ => Task.Factory.StartNew(
            Work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        try
        {
            await Task.WhenAll(workers).WaitAsync(Limit, context.Clock);
        }
        catch (TimeoutException)
        {
            _jobs.Clear();
        }

        var answer = Collect();
        await ended.CancelAsync();
        return answer;
    }

    private static bool IsFaultOfHost(Exception error) => error
        is HostException or IOException or UnauthorizedAccessException or Win32Exception or OperationCanceledException
        or ArgumentException;

    private static HostObservation Unchecked(Message reason) =>
        new(ObservationKind.Unchecked, Subject: "", Need.Required, "journalctl -p warning -n 20") { Problem = reason };

    private static ServiceAnswer Examine(ProbeTools tools, ServiceQuestion question, Action<ServiceCheck> check)
    {
        var probe = new ServiceCheck(tools, question);
        try
        {
            check(probe);
        }
        catch (Exception error) when (IsFaultOfHost(error))
        {
            probe.Add(Unchecked((error as HostException)?.Detail ?? Message.Verbatim(error.Message)));
        }

        return probe.Answer();
    }

    // One round of questions serves all addresses, because each round has to wait for its answers.
    private ILookup<IPAddress, string>? FindRivals(CancellationToken cancellationToken)
    {
        var addresses = request.Services.Where(service => service is { Works: true, IsPlainClone: false })
            .Select(service => IPAddress.TryParse(service.Parameters.GetValueOrDefault("ip"), out var address) ? address : null);
        try
        {
            return AddressRivals.Find([.. addresses.OfType<IPAddress>()], cancellationToken);
        }
        catch (Win32Exception)
        {
            // A container may lack the right to send such packets. The other checks of the address still count.
            return null;
        }
    }

    private void Plan(ProbeTools tools)
    {
        var host = new ServiceQuestion(Resource: "", Agent: "", new Dictionary<string, string>(StringComparer.Ordinal));
        _jobs.Enqueue(() => _host = Examine(tools, host, probe => new BootProbe(probe).Check(request)).Observations);
        if (request.Services.Count == 0) return;
        _jobs.Enqueue(() => _listeners = SocketTable.Read(tools));
        _jobs.Enqueue(() => _firewall = FirewallReader.Read(tools));
        foreach (var service in request.Services)
        {
            _jobs.Enqueue(() => _services[service.Resource] = Examine(tools, service, AgentProbe.Check));
        }
    }

    private void Work()
    {
        while (_jobs.TryDequeue(out var job))
        {
            try
            {
                job();
            }
            catch (Exception error) when (IsFaultOfHost(error))
            {
                // The answer lacks this part, and the report lists it as not checked.
            }
        }
    }

    private ReadinessAnswer Collect()
    {
        var late = Unchecked(Message.Of(
            "ready-timed-out",
            $"the check has not ended within {Limit.TotalSeconds:seconds} s; a disk or a look-up may hang"));
        var services = request.Services.ToDictionary(
            service => service.Resource,
            service => _services.GetValueOrDefault(service.Resource) ?? new ServiceAnswer([late], Ports: []),
            StringComparer.Ordinal);
        return new ReadinessAnswer(services, _host ?? [late], _listeners, _firewall);
    }
}
