using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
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
        return Run((draft, _) => mapping.Put(draft, _name, definition));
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
            var warnings = follower.Follow(done: [], written: null, CancellationToken.None);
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
            return _isDryRun ? CibSource.RetryOvertaken(_ => Rehearse(Prepare(edit, stop))) : WriteAfterStops(edit, stop);
        }
        catch (Exception error)
            when (stop.LeftDisabled is { } disabled && error is ApiException or CommandFailure or HostException)
        {
            throw new ApiException([.. ToolReports.Of(error).Problem.Reports, disabled]);
        }
    }

    private WriteResult WriteAfterStops(Action<ObjectDraft, XElement?> edit, StopBeforeRemoval stop)
    {
        PreparedWrite latest = null!;
        WriteResult? beforeStop = null;
        new RemovalSequence
        {
            Prepare = () =>
            {
                latest = Prepare(edit, stop);
                return stop.NeededStops(latest.Before, latest.After);
            },
            Disable = ids =>
            {
                FollowOwnVersion(stop.Disable(latest.Before, latest.After, ids));
                beforeStop ??= latest.Result;
                sink.SendAftermath(stop.LeftDisabled!);
            },
            Wait = stop.Wait,
            Store = () =>
            {
                if (latest.Result.Outcome != WriteOutcome.Unchanged) session.Source.Write(latest.Before, latest.After);
            },
        }.Run();

        // The result from before the stop has the difference that the caller has asked for.
        var result = beforeStop ?? latest.Result;
        var reports = result.Reports.UnionBy(latest.Result.Reports, report => report.Message, StringComparer.Ordinal);
        return result with { Version = VersionIn(latest.After), Reports = [.. reports] };
    }

    // The stop changes the object's version, and that must not make the caller's If-Match fail.
    private void FollowOwnVersion(XDocument stopping)
    {
        if (_ifMatch is not (null or "*")) _ifMatch = VersionIn(stopping) ?? _ifMatch;
    }

    private WriteResult Rehearse(PreparedWrite write)
    {
        var (before, after, result) = write;
        if (result.Outcome == WriteOutcome.Unchanged) return result;
        if (session.Source is CibLiveSource live) live.Try(before, after);
        var reports = result.Reports.ToList();
        var present = session.Source.WithStatusForPrediction(before);
        var future = new PlannedFuture(session, reports, present, assumptions: []);
        var moves = future.Finish(future.StopRemoved(present, PlannedFuture.WithStatusOf(after, present)));
        if (moves.Count > 0) future.NameAgeOfFacts();
        return result with { Moves = moves, Reports = [.. reports.DistinctBy(report => report.Message, StringComparer.Ordinal)] };
    }

    private PreparedWrite Prepare(Action<ObjectDraft, XElement?> edit, StopBeforeRemoval stop)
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
            var overridden = StrictChecks.Accept([.. new WishChecks(session.Context.Now).Check(after)]);
            return new(before, after, new WriteResult(WriteOutcome.Unchanged, _isDryRun, VersionIn(before), "", [], [], overridden));
        }

        var reports = StrictChecks.Check(session, before, after, _isForced);
        reports.AddRange(StrictChecks.Accept(draft.Warnings));
        reports.AddRange(stop.Check(before, after));
        return new(before, after, Describe(before, after, reports));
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

    private sealed record PreparedWrite(XDocument Before, XDocument After, WriteResult Result);
}
