namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Digests what really happened and when: two runs of a seed must agree.</summary>
internal sealed class HistoryDigest : ManagerChecker
{
    private Digest _digest;

    /// <summary>The digest so far.</summary>
    public ulong Value => _digest.Value;

    public override void Ended(AgentRun run)
    {
        _digest.Add((ulong)Cluster.Now);
        _digest.Add(((ulong)run.Node.Id << 32) | (uint)run.ExitCode);
        Add(run.Action.ResourceId);
        Add(run.Action.Name);
    }

    public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
        _digest.Add((ulong)Cluster.Now);
        _digest.Add(((ulong)by.Id << 32) | target.Id);
    }

    private void Add(string text) => _digest.Add(System.Runtime.InteropServices.MemoryMarshal.AsBytes(text.AsSpan()));
}
