namespace Mainstay.Operations.Takeover;

/// <summary>
/// Decides whether a takeover may go on without some nodes. Only the administrator can know that a node is powered off,
/// but any sign of life overrules that word, because the node's services would run twice.
/// </summary>
internal static class DeadNodes
{
    public static Report Hint => Report.Info(
        "takeover-without-hint",
        "If a takeover has stopped and the node stays dead, power the node off and add --exclude-node NODE.");

    public static void LeaveOut(ITakeoverHosts hosts, IReadOnlyList<string> dead)
    {
        if (dead.Count == 0) return;
        foreach (var node in dead)
        {
            if (!hosts.Nodes.Contains(node, StringComparer.Ordinal) || hosts.Nodes.Count == 1)
            {
                throw CommandFailure.Of(
                    "takeover-without-unknown",
                    $"'{node:node}' is not one of the other nodes in corosync.conf: check --exclude-node");
            }

            if (Answers(hosts, node))
            {
                throw CommandFailure.Of(
                    "takeover-without-alive", $"{node:node} answers, but --exclude-node needs a node that is powered off");
            }

            hosts.LeaveOut(node);
        }

        var rings = hosts.Nodes.Select(hosts.ReadRing).OfType<RingSight>().ToList();
        if (rings.Exists(ring => ring.Members > rings.Count))
        {
            throw CommandFailure.Of(
                "takeover-without-member",
                "a node of --exclude-node is still in the ring: power it off, and wait for 'corosync-quorumtool' to agree");
        }
    }

    /// <summary>Refuses a request that does not fit the progress of the takeover.</summary>
    public static void RequireFit(TakeoverRecord? record, TakeoverRequest request)
    {
        if (record is null or { Step: TakeoverStep.Done })
        {
            if (request.Without.Count == 0) return;
            throw CommandFailure.Of(
                "takeover-without-needless",
                "--exclude-node is only for a takeover that has stopped: repair the node, or remove it from the cluster");
        }

        if (record.LeftOut.Except(request.Without, StringComparer.Ordinal).FirstOrDefault() is { } returned)
        {
            throw CommandFailure.Of(
                "takeover-without-returned",
                $"the change has gone on without {returned:node}: power that node off, and name it with --exclude-node");
        }

        if (request.Without.Count > 0 && record.Step == TakeoverStep.Freeze && record.Target == request.Target)
        {
            var command = TakeoverProgress.CommandToResume(record with { Target = record.Replaced, LeftOut = request.Without });
            throw CommandFailure.Of(
                "takeover-without-early",
                $"the old managers still run and can recover the services: cancel the change with '{command:command}'");
        }
    }

    private static bool Answers(ITakeoverHosts hosts, string node)
    {
        try
        {
            _ = hosts.HasRebooted(node);
            return true;
        }
        catch (CommandFailure failure)
        {
            return failure.Reports[0].Message.Code == "takeover-shell-noise";
        }
    }
}
