using Mainstay.Manager.Core;

namespace Mainstay.Manager.Libraries;

/// <summary>
/// Fences a node for DLM, which releases the node's locks afterwards. The cluster normally fences the same node at the
/// same time. DLM's request then only waits for that result, so the node is fenced once and the cluster's delays hold.
/// </summary>
/// <param name="look">Reads the present facts about a node, or null until this manager has joined.</param>
/// <param name="request">Starts a fencing, and waits for its end.</param>
/// <param name="clock">The clock.</param>
internal sealed class LockRecoveryFencing(
    Func<string, Task<TargetFencing?>> look,
    Func<FenceNode, CancellationToken, Task<RequestAnswer>> request,
    TimeProvider clock)
{
    /// <summary>How long the cluster gets to begin the fencing by itself. The agent controld waits longer than this.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollPeriod = TimeSpan.FromMilliseconds(100);

    private const int DeviceTimeoutMs = 300_000;
    private const string NotJoined = "the manager of this node has not joined the cluster";
    private const string NoQuorum = "this node has no quorum";

    /// <summary>Returns the entries that may serve as proof. DLM accepts any success whose date follows the node's failure.</summary>
    public async Task<List<FencingEntry>> ReadHistoryAsync(string target)
    {
        if (await look(target).ConfigureAwait(false) is not { } facts) return [];

        // A fencing from before the node's last restart can have a later date, if its device was slow or the
        // coordinator's clock is ahead.
        var now = clock.GetUtcNow().ToUnixTimeSeconds();
        return [.. facts.History.Where(entry => !IsSuccess(entry) || (!facts.IsUnclean && entry.Completed <= now))];
    }

    /// <summary>Waits until the node is fenced. Returns null then, or else the reason of the failure.</summary>
    public async Task<string?> FenceAsync(string target, string client, CancellationToken cancellationToken)
    {
        var facts = await look(target).ConfigureAwait(false);
        if (facts is null) return NotJoined;
        var outdated = facts.History.Select(entry => entry.Id).ToHashSet(StringComparer.Ordinal);
        outdated.ExceptWith(facts.CurrentOperations);
        var began = clock.GetTimestamp();
        while (!facts.IsDown)
        {
            // DLM can hear of a new ring before the manager does, so the manager gets time to learn that it has quorum.
            var isGraceOver = clock.GetElapsedTime(began) >= Grace;
            if (!facts.MayFence && isGraceOver) return NoQuorum;
            var ended = facts.History.Where(entry => !IsPending(entry) && !outdated.Contains(entry.Id)).ToList();
            if (ended.Exists(IsSuccess)) return null;
            if (!facts.History.Any(IsPending))
            {
                if (ended.Count > 0) return ProblemOf(ended[0]);
                if (isGraceOver) break;
            }

            await Task.Delay(PollPeriod, clock, cancellationToken).ConfigureAwait(false);
            facts = await look(target).ConfigureAwait(false);

            // A manager that rejoins gets a new history, in which old entries would be mistaken for new entries.
            if (facts is null) return NotJoined;
        }

        if (facts.IsDown) return null;
        var order = new FenceNode(0, target, facts.Action, DeviceTimeoutMs, ToleranceMs: 0, DelayMs: 0, client);
        return await request(order, cancellationToken).ConfigureAwait(false) switch
        {
            FencingEnded { Entry.State: "success" } => null,
            FencingEnded failed => ProblemOf(failed.Entry),
            Refused refusal => refusal.Message,
            var other => throw new InvalidOperationException($"a fencing does not end with {other.GetType().Name}"),
        };
    }

    private static bool IsPending(FencingEntry entry) => entry.State == "pending";

    private static bool IsSuccess(FencingEntry entry) => entry.State == "success";

    private static string ProblemOf(FencingEntry failed) => failed.Reason ?? "the fencing has failed";
}
