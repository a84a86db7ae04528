using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Links;
using Mainstay.Totem;

namespace Mainstay.Ring;

/// <content>Carries out the outputs of the node, and reloads the configuration.</content>
internal sealed partial class RingDaemon
{
    private const int FailedExitCode = 15;
    private const int StayDownExitCode = 100;

    private ConfigurationLoad? _load;
    private bool _loadsAgain;
    private readonly Queue<uint> _reloadsAsked = new();

    private void CarryOut()
    {
        var isDelivered = DeliversFirst();
        if (isDelivered)
        {
            foreach (ref readonly var output in _outbox.Outputs) CarryOut(output);
            _clients.SendWaiting();
            _libraries.SendWaiting(Now());
        }

        foreach (ref readonly var output in _outbox.Network.Outputs)
        {
            switch (output.Kind)
            {
                case OutputKind.SendToken:
                    SendRestingToken();
                    if (!_restingToken.TryKeep(output, _libraries.NextBatch)) SendToken(output.Node, output.Bytes.Span);
                    break;
                case OutputKind.Multicast:
                    if (output.WantsSmallFragments) _link.MulticastSmall(Now(), output.Bytes.Span);
                    else _link.Multicast(Now(), output.Bytes.Span);
                    if (!output.IsHeldBySelf) _loopback.Add(output.Bytes.Span);
                    break;
                case OutputKind.StoreRingSequence:
                    _link.Flush();
                    if (TryStore(output.RingSequence)) break;

                    // A sequence that is not on disk must not be used, so all later outputs are discarded.
                    _outbox.Clear();
                    return;
                case OutputKind.DiscardReceived:
                    DiscardReceived();
                    break;
                case OutputKind.Trace when TraceText.Of(output.Trace) is { } line:
                    _log.Add(line.Priority, line.Text);
                    break;
                default:
                    break;
            }
        }

        if (_outbox.Network.Count > 0) _link.Flush();
        if (!isDelivered)
        {
            foreach (ref readonly var output in _outbox.Outputs) CarryOut(output);
        }

        _outbox.Clear();
        while (_reloadsAsked.TryDequeue(out var node)) BeginReload(node);
    }

    private void SendRestingToken()
    {
        if (_restingToken.TryTake(out var target, out var token)) SendToken(target, token);
    }

    private void SendToken(NodeId target, ReadOnlySpan<byte> token)
    {
        if (target == _node.Self) _loopback.Add(token);
        else _link.Send(Now(), target.Value, token);

        // Later outputs must not delay the token.
        _link.Flush();
    }

    /// <summary>
    /// Whether messages are delivered to clients before the token is forwarded. A few short messages delay the token
    /// less than the token would delay them. No other output may be reordered. A local message is never delivered
    /// before it is sent, because a crash could then lose a message that a client has acted on.
    /// </summary>
    private bool DeliversFirst()
    {
        const int CountMax = 4;
        const int SizeMax = 4096;
        if (_outbox.Outputs.Length is 0 or > CountMax) return false;
        foreach (ref readonly var output in _outbox.Outputs)
        {
            if (output.Kind != RingOutputKind.Message || output.Bytes.Length > SizeMax) return false;
        }

        foreach (ref readonly var output in _outbox.Network.Outputs)
        {
            if (output.Kind is OutputKind.Multicast or OutputKind.StoreRingSequence or OutputKind.ConfigurationChange) return false;
        }

        return true;
    }

    private void CarryOut(in RingOutput output)
    {
        switch (output.Kind)
        {
            case RingOutputKind.Log:
                _log.Add(output.Priority, output.Text ?? string.Empty);
                break;
            case RingOutputKind.StoreExpectedVotes:
                StoreExpectedVotes(output.Number);
                break;
            case RingOutputKind.ProbePeer:
                _link.Probe(Now(), new NodeId(output.Number));
                break;
            case RingOutputKind.ReloadRequested:
                _reloadsAsked.Enqueue(output.Number);
                break;
            case RingOutputKind.CryptoPhase:
                (_link as KnetLinks)?.HandleCryptoPhase(Now(), output.Number);
                break;
            case RingOutputKind.Terminate:
                Stop(output.Text ?? "terminated", output.Number == 0 ? 0 : _arguments.IsSupervised ? StayDownExitCode : FailedExitCode);
                break;
            default:
                if (output.Kind == RingOutputKind.QuorumChanged && _node.Quorum.Members.Count > 1) _ = _store.ReserveAhead();
                _clients.Deliver(output);
                _libraries.Deliver(output);
                break;
        }
    }

    private bool TryStore(ulong sequence)
    {
        try
        {
            _store.WriteSequence(sequence);
            return true;
        }
        catch (IOException problem)
        {
            _log.Error($"{problem.Message}; this node stays out of the ring until that is fixed");
            Stop("the ring id cannot be stored", FailedExitCode, saysGoodbye: false);
            return false;
        }
    }

    private void StoreExpectedVotes(uint votes)
    {
        try
        {
            _store.WriteExpectedVotes(votes);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            _log.Error(problem.Message);
        }
    }

    private void DiscardReceived()
    {
        var count = _loopback.Count;
        _loopback.Clear();
        while (!_link.Receive(Now()).IsEmpty) count++;
        if (count > 0) _log.Debug($"{count} datagrams dropped unread after a pause");
    }

    /// <summary>Reloads the configuration on another thread, because name resolution can be slow.</summary>
    /// <param name="byNode">The node that requested a cluster-wide reload, or 0 for a local reload.</param>
    public void BeginReload(uint byNode)
    {
        ReportReloadBegins(byNode);
        if (_load is not null)
        {
            // The file may have changed since the other thread read it.
            _loadsAgain = true;
            return;
        }

        var load = new ConfigurationLoad(_arguments, _configuration);
        _load = load;
        var read = new TaskCompletionSource();
        _errands.Add(() =>
        {
            load.Run();
            Post(() => EndLoad(load));
            read.SetResult();
        });

        // Every node uses a new key from the token's next visit on, and Corosync drops the old key one visit later. A
        // node that has not read its key by then is cut off. So the token waits here long enough to read the files, but
        // not for a slow name server.
        if (byNode > 0 && read.Task.Wait(TimeSpan.FromMilliseconds((double)_configuration.Totem.Token / TokenShare))) EndLoad(load);
    }

    // This is called twice if the loop waited for the load.
    private void EndLoad(ConfigurationLoad load)
    {
        if (_load != load) return;
        _load = null;
        if (_loadsAgain)
        {
            _loadsAgain = false;
            BeginReload(0);
        }
        else
        {
            FinishReload(load.Configuration, load.Problems);
        }
    }

    private void FinishReload(RingConfiguration? loaded, IReadOnlyList<ConfigurationProblem> problems)
    {
        // A file that is not a configuration has a problem in every line, so only the first problems are logged.
        const int LoggedProblemsMax = 100;
        foreach (var problem in problems.Take(LoggedProblemsMax))
        {
            _log.Add(problem.Severity == ProblemSeverity.Error ? LogPriority.Error : LogPriority.Warning, problem.ToString());
        }

        var omitted = problems.Count - LoggedProblemsMax;
        if (omitted > 0) _log.Error($"{_arguments.ConfigFile} has {omitted} more problems");
        if (loaded is null)
        {
            _log.Error($"{_arguments.ConfigFile} was refused; the running configuration stays");
            ReportReloadEnds(problems.FirstOrDefault(p => p.Severity == ProblemSeverity.Error)?.ToString() ?? "the file was refused");
            return;
        }

        if (TryApply(loaded, _arguments.ConfigFile, out var refusal)) _log.Notice($"{_arguments.ConfigFile} was read again and applied");
        ReportReloadEnds(refusal);
    }

    /// <summary>
    /// Applies a configuration at run time. If it has an illegal change, it is refused as a whole, with the reason.
    /// </summary>
    private bool TryApply(RingConfiguration wanted, string source, out string? refusal)
    {
        refusal = ConfigurationChanges.FindIllegal(_configuration, wanted);
        if (refusal is null)
        {
            wanted = ConfigurationChanges.KeepFixed(_configuration, wanted, _log);
            var options = OptionProblems.TryCreate(wanted, _store.Sequence, _store.ExpectedVotes, out var refused);
            if (options is not null && TryChangeLinks(wanted, out refusal))
            {
                _configuration = wanted;
                Identity = Describe(wanted);
                WatchInterfaces();
                _log.Apply(wanted.Logging);
                _node.Reconfigure(Now(), WithProcess(options), _outbox);
                if (_link is KnetLinks knet && knet.TryBeginCryptoChange()) _node.AnnounceCrypto(Now(), _outbox);
                CarryOut();
                return true;
            }

            refusal ??= string.Join("; ", refused);
        }

        _log.Error($"{source} was refused: {refusal}; the running configuration stays");
        return false;
    }

    private bool TryChangeLinks(RingConfiguration wanted, out string? refusal)
    {
        refusal = null;
        try
        {
            _link.Reconfigure(Now(), wanted);
            return true;
        }
        catch (System.Net.Sockets.SocketException problem)
        {
            refusal = problem.Message;
            return false;
        }
    }
}
