using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Makes configuration changes durable before they are acknowledged. A change is evaluated (prepared) and stored by
/// every member. It is committed and takes effect when the members that have stored it hold enough
/// votes. Every membership that may write begins a new term. First, enough members promise the term durably. Two
/// memberships with enough votes share a member, so they never use the same term. The members then store the
/// configuration again in this term, after which changes may be prepared. A revision is newer if its (term, version) is
/// higher. The newest revision of any majority of disks therefore holds every change that a majority has acknowledged.
/// A change that fewer nodes have acknowledged can be dropped, which its <see cref="Ancestry"/> reveals.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>The answer if <see cref="CoreLimits.ConfigurationQueueMax"/> changes are already queued.</summary>
    public static readonly Refused TooManyChanges = new(
        AnswerCodes.Error, Message.Of("changes-too-many", "Too many configuration changes wait; try again."));

    /// <summary>The revision every member is to have on disk now.</summary>
    public string GoalConfiguration => Data.Durability.Prepared?.Configuration ?? Data.Configuration;

    /// <summary>Evaluates changes against the state without effect.</summary>
    public CibResult Evaluate(ConfigureCommand command) => Evaluate(_configuration, Version, command);

    /// <summary>Whether a change names the status section as its target.</summary>
    public static bool AddressesStatus(CibChange change) =>
        change.Scope is "status" or "tickets" || change.XPath?.Contains("/status", StringComparison.Ordinal) == true;

    private void NewGoal(List<Effect> effects)
    {
        var durability = Data.Durability;
        durability.Goal++;
        durability.Stored.Clear();
        durability.Failed.Clear();
        effects.Add(new GoalChanged());
    }

    private void ApplyConfigure(ConfigureCommand command, List<Effect> effects)
    {
        if (TryApplyStatusOnly(command, effects)) return;
        var durability = Data.Durability;
        if (Data.Quorum.IsCurrent && WhyNotWritable() is { } refusal)
        {
            Answer(command.Request, refusal, effects);
            return;
        }

        if (durability.Queue.Count >= CoreLimits.ConfigurationQueueMax)
        {
            Answer(command.Request, TooManyChanges, effects);
            return;
        }

        durability.Queue.Add(command);
        if (durability.IsTermDeferred && Data.Quorum.IsCurrent) BeginTerm(effects);
        PrepareNext(effects);
    }

    /// <summary>
    /// Applies a change of the status alone (tickets, edits by tools) at once, because it needs no disk write.
    /// </summary>
    private bool TryApplyStatusOnly(ConfigureCommand command, List<Effect> effects)
    {
        if (!command.Changes.TrueForAll(AddressesStatus)) return false;
        var result = Evaluate(command);
        if (!result.IsOk)
        {
            Answer(command.Request, Refusal(result), effects);
            return true;
        }

        if (result.IsConfigurationChanged) return false;
        if (result.IsChanged && result.Document.Status is { } status)
        {
            StatusReader.Read(status, Data, command.KeepsHiddenResults == true);
            ForgetMigrated();
            AdoptRecordedCopies(Data.Nodes.Values);
            StatusChanged();
            Trigger();
        }

        Answer(command.Request, new CibChanged(Version.ToString(), result.IsChanged), effects);
        return true;
    }

    private void PrepareNext(List<Effect> effects)
    {
        var durability = Data.Durability;
        if (!durability.IsActive) return;
        if (durability.Proposal is { } earlier && earlier.Term != durability.Term) Propose(earlier.Change, effects);
        if (HasUncommittedChange || durability.Queue.Count == 0) return;
        var document = _configuration;
        var version = Version;
        var requests = new List<PreparedRequest>();
        var taken = 0;
        foreach (var command in durability.Queue)
        {
            if (MustEndRevision(document)) break;
            taken++;
            var result = Evaluate(document, version, command);
            if (!result.IsOk)
            {
                Answer(command.Request, Refusal(result), effects);
                continue;
            }

            if (result.IsChanged)
            {
                document = result.Document;
                RemoveStatus(document);
                version = document.Version;
            }

            requests.Add(new PreparedRequest(command.Request, command.Origin, version.ToString(), result.IsChanged));
        }

        durability.Queue.RemoveRange(0, taken);
        if (ReferenceEquals(document, _configuration))
        {
            Acknowledge(requests, effects);
            return;
        }

        var change = new PreparedChange { Configuration = document.ToXml(CibPrintStyle.Compact), Requests = requests };
        _lastPrepared = (change, document);
        Propose(change, effects);
    }

    /// <summary>Other nodes find a change on trial by comparing two revisions, so no later change may join those.</summary>
    private bool MustEndRevision(CibDocument document) =>
        Data.AllSpeakRelease5 && !ReferenceEquals(document, _configuration) && TrialRecord.NeedsRevision(document);

    private void ApplyStored(StoredCommand command, List<Effect> effects)
    {
        var durability = Data.Durability;
        if (command.Goal != durability.Goal || command.Term != durability.Term || !IsMember(command.NodeId)) return;
        if (durability.IsTermDeferred || !(MayWrite || IsOnlyNoting)) return;
        if (command.HasUrgentChange == true && IsContested && durability.IsPromised && durability.ConfigurationTerm != durability.Term)
        {
            // In the old term, the change would lose against a rival that has merely waited for the end of its race.
            StoreInOwnTerm(effects);
            return;
        }

        Mark(durability.Stored, command.NodeId, command.Error is null);
        Mark(durability.Failed, command.NodeId, command.Error is not null);
        if (command.Error is not null)
        {
            var node = NodeName(command.NodeId);
            var text = Message.Of(
                "event-node-cannot-store", $"Node {node:node} cannot store the configuration: {command.Error:error}");
            effects.Add(new Noted(TraceTopic.Storage, text, node) { Level = TraceLevel.Error });
        }

        if (VotesOf(durability.Stored) >= VotesNeeded())
        {
            if (durability.IsPromised)
            {
                Commit(command.FollowsReferences == true, effects);
                return;
            }

            durability.IsPromised = true;
            if (!IsProvisional && !IsContested) durability.ConfigurationTerm = durability.Term;
            NewGoal(effects);
        }
        else if (LacksDisks)
        {
            GiveUp(effects);
        }
    }

    private static void Mark(List<uint> set, uint id, bool isIn)
    {
        set.Remove(id);
        if (!isIn) return;
        var index = set.FindIndex(other => other > id);
        set.Insert(index < 0 ? set.Count : index, id);
    }

    /// <summary>
    /// Returns the prepared document. A member that prepared it can reuse it, and a member that joined since must parse
    /// it.
    /// </summary>
    private CibDocument DocumentOf(PreparedChange prepared)
    {
        var own = ReferenceEquals(_lastPrepared.Change, prepared) ? _lastPrepared.Document : null;
        _lastPrepared = default;
        var document = own?.TryReuseAsPrinted() ?? CibDocument.ParsePrinted(prepared.Configuration).Document;
        CoreInvariant.Check(document is not null, "a prepared configuration can be read");
        return document;
    }

    private void Commit(bool followsReferences, List<Effect> effects)
    {
        var durability = Data.Durability;
        durability.Damaged = null;
        var areWithheldNoted = !NeedsNote(durability.Ancestry);
        var needsNote = NeedsNote(GoalAncestry);
        AcknowledgeNoted(effects);
        CommitAncestry(effects);
        if (!IsContested && areWithheldNoted) effects.Add(new ChangesConfirmed());
        if (needsNote) durability.Unnoted = [];
        if (durability.Prepared is { } prepared)
        {
            durability.Prepared = null;
            var document = DocumentOf(prepared);
            if (Data.FencingTroubles.Count > 0 && FencingSetup.HasChanged(_configuration, document, followsReferences)) TryFencingAgain();
            var before = Managed;
            _configuration = document;
            _resourceElements = null;
            EndCopiesWithoutFencing();
            FollowDeletions(before, effects);
            DoubtTakenBack(before);
            ForgetRemovedRemotes(RemoteNodes);
            Data.Configuration = prepared.Configuration;
            Data.NumUpdates = _configuration.Version.NumUpdates;
            Trigger();
            effects.Add(new ConfigurationChanged());
            var changed = Message.Of("event-configuration-changed", $"The configuration has version {Version:version}");
            effects.Add(new Noted(TraceTopic.Cib, changed, Subject: Version.ToString()));
            Acknowledge(prepared.Requests, effects);
        }

        durability.IsActive = true;
        if (needsNote) NewGoal(effects);
        PrepareNext(effects);
    }

    /// <summary>
    /// Abandons a revision that too few members can store. The cluster continues with the previous revision in a new
    /// term. Until enough disks have that term, a node that left earlier may hold the change as its newest revision. It
    /// cannot know whether the change was acknowledged, so the change may still take effect.
    /// </summary>
    private void GiveUp(List<Effect> effects)
    {
        var cause = Message.Of(
            "change-lacks-disks",
            "Too few members could write the change to disk (see the storage error of their status)");
        var durability = Data.Durability;
        if (durability.Uncommitted is { } change)
        {
            durability.Prepared = null;
            durability.Proposal = null;
            var answer = new Refused(AnswerCodes.InputOutput, Message.Of(
                "change-perhaps-kept",
                $"{cause:reason}. It is not in force, but a node that comes back may have kept it: "
                + $"look at the configuration before you repeat it."));
            foreach (var request in change.Requests) Answer(request.Request, answer, effects);
            NewTerm(effects);
        }
        else
        {
            AbandonUnnoted(effects);
        }

        var refusal = Message.Of("change-not-stored", $"{cause:reason}; it is refused.");
        RefuseQueue(new Refused(AnswerCodes.InputOutput, refusal), effects);
    }

    private void RefuseQueue(Refused refusal, List<Effect> effects)
    {
        foreach (var command in Data.Durability.Queue) Answer(command.Request, refusal, effects);
        Data.Durability.Queue.Clear();
    }

    /// <summary>
    /// Drops the queued changes that a node submitted, because its own partition may have refused them meanwhile.
    /// </summary>
    private void DropQueueOf(NodeRecord node) => Data.Durability.Queue.RemoveAll(command => command.Origin == node.Name);

    private void Acknowledge(List<PreparedRequest> requests, List<Effect> effects)
    {
        if (Data.Durability.Unnoted is { } unnoted) unnoted.AddRange(requests.Where(request => request.Request.Length > 0));
        else effects.AddRange(requests.Select(request => StoredEffect(request, IsContested)));
    }

    private static ChangeStored StoredEffect(PreparedRequest request, bool isContested) =>
        new(request.Request, new CibChanged(request.Version, request.IsChanged), isContested);

    private static void Answer(string request, RequestAnswer answer, List<Effect> effects)
    {
        if (request.Length > 0) effects.Add(new RequestAnswered(request, answer));
    }

    private CibResult Evaluate(CibDocument document, CibVersion version, ConfigureCommand command)
    {
        // The rules of access control may select by the status, so a limited user's change always needs it.
        var user = LimitedUser(command, document);
        var needsTimes = command.SeesWords != true;
        var full = user is null && command.Changes.TrueForAll(StaysInConfiguration)
            ? StatusView.ComposeWithoutStatus(document, version, this)
            : StatusView.Compose(document, version, this, forScheduler: false, needsTimes: needsTimes);
        var requests = new List<CibRequest>();
        foreach (var change in command.Changes)
        {
            if (change.IfVersion is { } expected && !IsSameConfiguration(expected, version))
            {
                return new CibResult(CibCode.Old, full)
                {
                    Reason = Message.Of(
                        "change-version-stale",
                        $"The configuration has changed meanwhile: expected version {expected:expected}, "
                        + $"it is {version:version}. Read it again and repeat."),
                };
            }

            if (!TryTranslate(change, out var request, out var problem))
            {
                return new CibResult(CibCode.BadXml, full) { Reason = problem };
            }

            requests.Add(request);
        }

        var result = CibOperations.ApplyAll(full, requests, Stamp(command), user);
        if (result.IsConfigurationChanged && command.AllowsRemoteNodes != true && !command.Changes.TrueForAll(IsImport)
            && UnsupportedResource.Added(full.Section("resources"), result.Document.Section("resources")) is [var refused, ..])
        {
            return new CibResult(CibCode.Unsupported, full) { Reason = refused.Detail };
        }

        return result with { IsConfigurationChanged = result.IsConfigurationChanged || IsRootChanged(full, result.Document) };
    }

    /// <summary>Whether a change can neither read nor write anything outside one section of the configuration.</summary>
    private static bool StaysInConfiguration(CibChange change) =>
        change is { XPath: null, Operation: "create" or "modify" or "delete" or "replace", Scope: { } scope }
        && (scope == "configuration" || CibDocument.ConfigurationSections.Contains(scope, StringComparer.Ordinal));

    /// <summary>
    /// Whether a change imports a configuration, instead of building on a version read from this cluster.
    /// </summary>
    private static bool IsImport(CibChange change) =>
        change.IfVersion is null && string.Equals(change.Operation, nameof(CibOperationKind.Replace), StringComparison.OrdinalIgnoreCase);

    private static bool IsSameConfiguration(string expected, CibVersion version) =>
        CibVersion.TryParse(expected, out var parsed) && parsed.AdminEpoch == version.AdminEpoch && parsed.Epoch == version.Epoch;

    private static bool IsRootChanged(CibDocument before, CibDocument after) =>
        before.Version.AdminEpoch != after.Version.AdminEpoch
        || before.Version.Epoch != after.Version.Epoch
        || before.SchemaName != after.SchemaName;

    private static CibStamp Stamp(ConfigureCommand command)
    {
        var first = command.Changes.Count > 0 ? command.Changes[0] : null;
        var written = DateTimeOffset.FromUnixTimeMilliseconds(command.Time).ToString("ddd MMM", CultureInfo.InvariantCulture)
            + DateTimeOffset.FromUnixTimeMilliseconds(command.Time).Day.ToString(CultureInfo.InvariantCulture).PadLeft(3)
            + DateTimeOffset.FromUnixTimeMilliseconds(command.Time).ToString(" HH:mm:ss yyyy", CultureInfo.InvariantCulture);
        return new CibStamp(written, command.Origin, first?.Client, first?.User);
    }

    private static bool TryTranslate(CibChange change, out CibRequest request, out Message? problem)
    {
        request = new CibRequest(CibOperationKind.Bump);
        problem = null;

        // Enum.TryParse also accepts numbers that name no operation.
        if (!Enum.TryParse<CibOperationKind>(change.Operation, ignoreCase: true, out var kind) || !Enum.IsDefined(kind))
        {
            problem = Message.Of("change-operation-unknown", $"There is no operation '{change.Operation:operation}'.");
            return false;
        }

        XElement? input = null;
        if (!string.IsNullOrEmpty(change.Xml))
        {
            var read = CibReader.Read(change.Xml);
            input = read.Document?.Root;
            if (input is null)
            {
                problem = read.Problems.Count > 0
                    ? read.Problems[0].ToReport().Message
                    : Message.Of("change-not-xml", "The input is no XML.");
                return false;
            }
        }

        request = new CibRequest(kind)
        {
            Scope = change.Scope,
            XPath = change.XPath,
            Input = input,
            AllowCreate = change.AllowCreate,
            DeleteAll = change.All,
            Force = true,
        };
        return true;
    }

    private static Refused Refusal(CibResult result)
    {
        var code = (int)result.Code;
        var reason = result.Reason ?? Message.Of("change-failed", $"The operation failed with code {code:status}.");
        return new Refused(code, reason) { Problems = [.. result.Problems.Select(ProblemOf)] };
    }

    private static RequestProblem ProblemOf(CibProblem problem)
    {
        var severity = problem.Severity.ToString().ToLowerInvariant();
        return new RequestProblem(severity, problem.Message, problem.Element, problem.Id, problem.Line)
        {
            Detail = problem.Cause,
        };
    }

    /// <summary>The answer to a dry run.</summary>
    public RequestAnswer Describe(CibResult result)
    {
        if (!result.IsOk) return Refusal(result);
        var warnings = IneffectiveSettings.Added(_configuration.Root, result.Document.Root)
            .Select(RequestProblem.OfIneffective)
            .ToList();
        return new CibChanged(result.Document.Version.ToString(), result.IsChanged) { Warnings = warnings.Count > 0 ? warnings : null };
    }

    private static void RemoveStatus(CibDocument document)
    {
        document.Status?.ReplaceWith(new XElement("status"));
        document.Root.Attribute("have-quorum")?.Remove();
        document.Root.Attribute("dc-uuid")?.Remove();
        document.Root.Attribute("no-quorum-panic")?.Remove();
    }
}
