using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.Objects;

/// <summary>One <c>PUT</c> or <c>DELETE</c>.</summary>
internal sealed class ObjectWrite<T>(
    ApiSession session, ObjectMapping<T> mapping, WorkOrder order, IAnswerSink sink)
    where T : ObjectDefinition
{
    private readonly string _name = order.Arguments["name"];
    private readonly bool _isDryRun = IsSet(order, WriteOptions.DryRun);
    private readonly bool _isForced = IsSet(order, WriteOptions.Force);
    private readonly bool _keepsMembers = IsSet(order, WriteOptions.KeepMembers);
    private readonly bool _waits = !IsSet(order, WriteOptions.NoWait);
    private string? _ifMatch = order.IfMatch;

    /// <summary>Creates the object, or gives it another definition.</summary>
    public WriteResult Put(T definition)
    {
        DefinitionShape.RequireName(definition, _name);
        return Run((draft, element) => mapping.Update(draft, element ?? mapping.Create(draft, _name), definition));
    }

    /// <summary>Deletes the object.</summary>
    public WriteResult Delete() =>
        Run((draft, element) => mapping.Delete(draft, element ?? throw ObjectRequest.NotFound(_name)));

    private static bool IsSet(WorkOrder order, string option) => order.Arguments.GetValueOrDefault(option) switch
    {
        null or "false" => false,
        "true" => true,
        var other => throw DefinitionShape.Invalid(Message.Of(
            "api-parameter-not-boolean", $"'{option:option}' takes true or false, not '{other:value}'")),
    };

    private WriteResult Run(Action<ObjectDraft, XElement?> edit)
    {
        ApiScopes.Demand(session.Scopes, ApiScopes.Configure, Message.Of("object-writing", "writing an object"));
        var follower = _waits && !_isDryRun ? ChangeFollower.Begin(session, steps: []) : null;
        var result = Store(edit);
        return follower is null || result.Outcome == WriteOutcome.Unchanged ? result : Follow(follower, result);
    }

    private WriteResult Follow(ChangeFollower follower, WriteResult result)
    {
        // A caller must be able to tell a later failure from a refusal, which changes nothing.
        var stored = ApiReport.Of("info", ApiCodes.Stored, Message.Of(
            "object-stored", $"the change of '{_name:id}' is in the configuration"));
        if (result.Version is { } version) stored = stored.WithParameter("version", version);
        sink.SendAftermath(stored);
        try
        {
            var warnings = follower.Follow(written: null, CancellationToken.None);
            return result with { Reports = [.. result.Reports, .. warnings] };
        }
        catch (ApiException failure)
        {
            throw new ApiException([.. failure.Problem.Reports, .. result.Reports, stored]);
        }
    }

    private WriteResult Store(Action<ObjectDraft, XElement?> edit)
    {
        var stop = new StopBeforeRemoval(session, _isForced);
        try
        {
            return WriteAfterStops(edit, stop);
        }
        catch (Exception error)
            when (stop.LeftDisabled is { } disabled && error is ApiException or CommandFailure or HostException)
        {
            throw new ApiException([.. ToolReports.Of(error).Problem.Reports, disabled]);
        }
    }

    private WriteResult WriteAfterStops(Action<ObjectDraft, XElement?> edit, StopBeforeRemoval stop)
    {
        WriteResult? result = null;
        while (true)
        {
            var (attempt, isStopping) = CibSource.RetryOvertaken(_ => Attempt(edit, stop));

            // The first attempt has the difference that the caller has asked for, without the stop.
            result ??= attempt;
            var reports = result.Reports.UnionBy(attempt.Reports, report => report.Message, StringComparer.Ordinal);
            if (!isStopping) return result with { Version = attempt.Version, Reports = [.. reports] };
            sink.SendAftermath(stop.LeftDisabled!);
            stop.Wait();
        }
    }

    private (WriteResult Result, bool IsStopping) Attempt(Action<ObjectDraft, XElement?> edit, StopBeforeRemoval stop)
    {
        var before = session.Source.Read();
        var present = mapping.Find(before, _name);
        CheckPreconditions(present);
        var draft = new ObjectDraft(before) { KeepsMembers = _keepsMembers };
        edit(draft, mapping.Find(draft.Cib, _name));
        var after = draft.Cib;
        MaskedValues.Restore(before, after);
        if (XNode.DeepEquals(CibTree.Configuration(before), CibTree.Configuration(after)))
        {
            return (new WriteResult(WriteOutcome.Unchanged, _isDryRun, VersionIn(before), "", [], [], []), false);
        }

        var reports = StrictChecks.Check(session, before, after, _isForced);
        reports.AddRange(StrictChecks.Accept(draft.Warnings));
        reports.AddRange(stop.Check(before, after));

        // The manager also checks the access control lists. Nothing is stopped for a change that it would refuse.
        var stopping = stop.StoppingDraft(before, after);
        if (session.Source is CibLiveSource live && (_isDryRun || stopping is not null)) live.Try(before, after);
        var result = Describe(before, after, reports);
        if (_isDryRun)
        {
            var future = new PlannedFuture(session, reports, before, assumptions: []);
            var moves = future.Finish(future.StopRemoved(before, after));
            return (result with { Moves = moves }, false);
        }

        if (stopping is not null)
        {
            stop.Write(before, stopping);
            if (_ifMatch is not (null or "*") && mapping.Find(stopping, _name) is { } stopped)
            {
                _ifMatch = ObjectVersion.Of(stopped);
            }

            return (result, true);
        }

        session.Source.Write(before, after);
        return (result with { Version = VersionIn(after) }, false);
    }

    private void CheckPreconditions(XElement? present)
    {
        if (_ifMatch is not null && !ObjectVersion.Matches(_ifMatch, present))
        {
            throw new ApiException(ApiCodes.PreconditionFailed, present is null
                ? Message.Of("object-gone", $"If-Match requires '{_name:id}', which does not exist")
                : Message.Of(
                    "object-version-differs",
                    $"'{_name:id}' has the version {ObjectVersion.Of(present):present} now: read it again"));
        }

        if (order.IfNoneMatch is { } excluded && ObjectVersion.Matches(excluded, present))
        {
            throw new ApiException(ApiCodes.PreconditionFailed, Message.Of(
                "object-excluded", $"'{_name:id}' exists, which If-None-Match excludes"));
        }
    }

    private string? VersionIn(XDocument cib) =>
        mapping.Find(cib, _name) is { } element ? ObjectVersion.Of(element) : null;

    private WriteResult Describe(XDocument before, XDocument after, List<ApiReport> reports)
    {
        var outcome = (mapping.Find(before, _name), mapping.Find(after, _name)) switch
        {
            (null, _) => WriteOutcome.Created,
            (_, null) => WriteOutcome.Deleted,
            _ => WriteOutcome.Changed,
        };
        var difference = DifferenceViews.Lines(
            session, ConfigurationViews.Masked(before.Root!), ConfigurationViews.Masked(after.Root!));
        var removed = new ObjectChanges(before, after).Removed.Select(CrmObject.Name);
        return new WriteResult(outcome, _isDryRun, VersionIn(before), difference, [.. removed], [], reports);
    }
}
