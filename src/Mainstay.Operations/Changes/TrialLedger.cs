using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>Adds and removes the records by which all nodes know of a change on trial.</summary>
internal sealed class TrialLedger(ApiSession session)
{
    /// <summary>Says that the record is gone or has changed.</summary>
    public static Message EndedElsewhere { get; } = Message.Of(
        "trial-ended-elsewhere", "another node or command has already confirmed or rolled back the change: see 'mainstay history'");

    private static Message OnlyHere { get; } = Message.Of(
        "trial-only-here", "no other node is online, so only this node can roll this change back");

    // A user who may change one resource need not have the right to write properties.
    private CibSource Unlimited => session.Unlimited.Source;

    /// <summary>Writes the record and then the change, so the change is never in force without its record.</summary>
    /// <returns>The record and the version of the change; null if the trial has no record.</returns>
    public (TrialRecord Record, string Version)? Write(
        XDocument before, XDocument after, int seconds, List<ApiReport> warnings)
    {
        if (session.Source is not CibLiveSource live || CibLiveSource.RequestFor(before, after) is null)
        {
            session.Source.Write(before, after);
            return null;
        }

        var isAlone = AreOtherNodesOffline();

        // The check proves that the caller may make the change, and that both documents have the same version.
        var whole = Unlimited.Read();
        live.Try(before, after);
        var record = new TrialRecord(TrialRecord.Prefix + NextVersion(whole), session.Now + (seconds * 1000L));
        if (!TryAdd(record, whole))
        {
            live.Write(before, after);
            warnings.Add(ApiReport.Of("warning", "remark", Message.Of(
                "trial-not-recorded",
                "you may not write cluster properties, so no other node can roll this change back")));
            return null;
        }

        try
        {
            var version = WriteChange(record, after);
            if (isAlone) warnings.Add(ApiReport.Of("warning", "remark", OnlyHere));
            return (record, version);
        }
        catch (CommandFailure failure) when (failure.ExitCode is CibSource.OvertakenExitCode or (int)CibCode.Permission)
        {
            // After any other failure the change may be stored, and then the record has to roll it back.
            Remove(record);
            throw;
        }
    }

    /// <summary>Makes the change permanent.</summary>
    /// <returns>The new version; the given one if others have changed the configuration since.</returns>
    /// <exception cref="ApiException">The rollback has begun, or the cluster takes no writes.</exception>
    public string Keep(TrialRecord record, string version)
    {
        try
        {
            var previous = Remove(record, mustBeUntouched: true);
            return ApiSession.VersionOf(previous.Root!) == version ? NextVersion(previous) : version;
        }
        catch (CommandFailure failure)
        {
            throw new ApiException("not-kept", Message.Of(
                "trial-keep-refused",
                $"the cluster has not recorded the confirmation, so expect a rollback: {failure.Reason:cause}"));
        }
    }

    /// <summary>Removes a record, if it is still there.</summary>
    /// <returns>The CIB before that.</returns>
    public XDocument Remove(TrialRecord record, bool mustBeUntouched = false) => Unlimited.Edit(draft =>
    {
        if (mustBeUntouched && !TrialRecord.All(draft.Root!).Contains(record))
        {
            throw new ApiException("not-kept", EndedElsewhere);
        }

        record.FindIn(draft.Root!)?.Remove();
    });

    private static string NextVersion(XDocument cib)
    {
        var version = CibVersion.Of(cib.Root!);
        return $"{version.AdminEpoch}.{version.Epoch + 1}";
    }

    // A node that joins later gets the present configuration, but not the revisions that a rollback compares.
    private bool AreOtherNodesOffline()
    {
        try
        {
            var status = LocalManager.Ask(session.Context, static (client, token) => client.GetStatusAsync(token));
            var others = status.Nodes.Where(node => node.Name != status.Node).ToList();
            return others.Count > 0 && !others.Exists(node => node.Online);
        }
        catch (CommandFailure)
        {
            // The answer only decides on a warning. If the manager is gone, the write says so.
            return false;
        }
    }

    // A command on a node runs as its user, so it cannot set the access control lists aside as the API's worker does.
    private bool TryAdd(TrialRecord record, XDocument present)
    {
        if (CibTree.FindSection(present, "crm_config") is null) return false;
        var recorded = new XDocument(present);
        record.WriteTo(recorded.Root!);
        try
        {
            Unlimited.Write(present, recorded);
            return true;
        }
        catch (CommandFailure failure) when (failure.ExitCode == (int)CibCode.Permission)
        {
            return false;
        }
    }

    private string WriteChange(TrialRecord record, XDocument after)
    {
        var present = session.Source.Read();
        if (ApiSession.VersionOf(present.Root!) != record.Revision)
        {
            throw CommandFailure.Of(
                "trial-overtaken",
                "somebody changed the configuration at the same time: review the change again",
                exitCode: CibSource.OvertakenExitCode);
        }

        var next = new XDocument(after);
        if (record.FindIn(present.Root!) is not null) record.WriteTo(next.Root!);
        var context = session.Context;
        var author = context.StandIn<ChangeAuthor>() ?? new ChangeAuthor(context.InvokedName);
        var onTrial = author with { Client = author.Client + record.ClientSuffix };
        CibSource.Of(context.With(context.Environment, onTrial)).Write(present, next);
        return NextVersion(present);
    }
}
