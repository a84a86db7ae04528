using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Databases;

/// <summary>
/// Gives Mainstay's accounts in a database a new password, while the servers run. The new one is stored as a second secret before any
/// server has it, so a repeated command goes on with the same one.
/// </summary>
public sealed class DatabasePassword(HostSession session, string name)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);

    private readonly OperationContext _context = session.Context;
    private readonly DatabaseHosts _hosts = new(session, name);

    /// <summary>Changes the password, and returns the state once each keeper works with it.</summary>
    /// <exception cref="CommandFailure">A copy is not ready, so it would keep a password that its keeper no longer has.</exception>
    public DatabaseView Rotate(Action<Message> confirm, DatabaseWait wait)
    {
        var facts = DatabaseFacts.Read(_context, name);
        var primary = facts.Record?.Primary ?? throw new CommandFailure(new Report(ReportSeverity.Error, facts.View().Verdict));
        var nodes = facts.Nodes.Where(node => node.IsOnline).Select(node => node.Name).ToList();
        var next = _hosts.ReadNextPassword() ?? DatabaseHosts.NewPassword();
        var request = new DatabaseHostRequest.ChangePassword(name, facts.Database.Server, next);

        // A host of an earlier release refuses the request here. Once a server has the new password, the only way is forward.
        var isBegun = _hosts.Ask(nodes, _ => request with { Step = PasswordStep.Check }).Exists(answer => answer.HasNewPassword);
        if (!isBegun) RequireAllReady(facts);
        confirm(Message.Of("database-confirm-password", $"This gives Mainstay's accounts in {name:resource} a new password"));
        session.Peers.Claim(nodes);
        new DatabaseInquiry(_context, name).OfAll();
        var steps = new RepeatableSteps(session, Message.Of(
            "database-password-unfinished", $"the new password is not in force everywhere: run the command again at once"));
        using (session.DeferInterruption())
        {
            steps.Take(Message.Of("database-step-password", $"Changing the password on {primary:node}"), () =>
            {
                _hosts.SetNextPassword(next);
                _hosts.Ask(primary, request with { Step = PasswordStep.Apply });
            });
            steps.Take(Message.Of("database-step-secret", "Giving it to the keepers"), () =>
            {
                var late = facts.Nodes.Select(node => node.Name).Where(node => !Awaits(node, request)).ToList();
                _hosts.SetPassword(next);
                _hosts.SetNextPassword(null);
                nodes.RemoveAll(late.Contains);
                foreach (var node in late) session.Emit(new Report(ReportSeverity.Warning, Late(node)));
            });
        }

        if (!_context.Waiter.Until(s_limit, () => HasNewKeepers(nodes)))
        {
            throw CommandFailure.Of(
                "database-password-unused", $"not all keepers use the new password yet: see 'mainstay database status {name:resource}'");
        }

        return wait.Until(nodes, (_, view) => view.Copies.Where(copy => nodes.Contains(copy.Node)).All(DatabaseWait.IsReady));
    }

    private Message Late(string node) => Message.Of(
        "database-password-late",
        $"replication has not brought the new password to {node:node}: if it stays behind, "
        + $"run 'mainstay database rebuild {name:resource} {node:_}'");

    private bool Awaits(string node, DatabaseHostRequest.ChangePassword request)
    {
        try
        {
            return _hosts.Ask(node, request with { Step = PasswordStep.Await }).HasNewPassword;
        }
        catch (CommandFailure)
        {
            return false;
        }
    }

    /// <summary>The next monitor replaces each keeper. Unlike the old one, the new one has answered no inquiry.</summary>
    private bool HasNewKeepers(List<string> nodes)
    {
        var facts = DatabaseFacts.Read(_context, name);
        return nodes.Select(node => facts.ReportOf(node)?.Survey)
            .All(survey => survey is { Round: null, Concerns: not [{ Kind: ConcernKind.Unwatched }] });
    }

    private void RequireAllReady(DatabaseFacts facts)
    {
        var view = facts.View();
        var unready = view.Copies.Where(copy => !DatabaseWait.IsReady(copy)).Select(copy => DatabaseVerdict.Describe(name, copy)).ToList();
        if (facts.IsUnmanaged || view.Primary is null) unready.Insert(0, view.Verdict);
        if (unready.Count == 0) return;
        throw CommandFailure.Of(
            "database-password-needs-all",
            $"a new password needs all copies, because only replication brings it to them. {unready[0]:reason}");
    }
}
