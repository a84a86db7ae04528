namespace Mainstay.Databases.Core.Keeping;

/// <summary>What a keeper publishes, and what it does afterwards.</summary>
public sealed record KeeperDecision(KeeperReport Report, KeeperStep? Step = null)
{
    /// <summary>Whether clients may be waiting, so that the server should be observed again very soon.</summary>
    public bool IsUrgent { get; init; }

    internal static KeeperDecision Of(KeeperPhase phase, KeeperStep? step = null) => new(new KeeperReport(phase), step);

    internal static KeeperDecision Stuck(KeeperPhase phase, Message? problem, KeeperStep? step = null) =>
        new(new KeeperReport(phase) { Problem = problem }, step);

    internal KeeperDecision WithScore(int? score) => this with { Report = Report with { Score = score } };
}

/// <summary>One effect of a keeper. The keeper may die before, during or after any of them.</summary>
public abstract record KeeperStep
{
    /// <summary>Replaces the record, if it is still the one that the decision has seen.</summary>
    public sealed record WriteRecord(DatabaseRecord Record) : KeeperStep
    {
        /// <summary>Whether its success ends <see cref="ServerFacts.IsLogReset"/>.</summary>
        public bool RecordsLogReset { get; init; }

        /// <summary>
        /// Whether it changes only <see cref="DatabaseRecord.Seal"/> and <see cref="DatabaseRecord.Served"/>.
        /// No step depends on its outcome, so it runs in the background.
        /// </summary>
        public bool RecordsOnlyProgress { get; init; }
    }

    /// <summary>Notes the state of the data on disk.</summary>
    public sealed record NoteCopy(CopyState State) : KeeperStep;

    /// <summary>Starts the server read-only and without a source. Its recovery may drop commits that were still waiting.</summary>
    public sealed record Start(bool DropsWaitingCommits) : KeeperStep;

    /// <summary>Stops the server, and kills it if that takes long.</summary>
    public sealed record Stop : KeeperStep;

    /// <summary>Stops receiving, and lets the server apply what it has. In a hurry, it ends the sessions that hinder that.</summary>
    public sealed record Detach(bool Hurries) : KeeperStep;

    /// <summary>Lets a drained server replicate.</summary>
    public sealed record Follow(ReplicationSource Source) : KeeperStep;

    /// <summary>Sets the rule, and then lets a drained server accept writes. A switchover or a restart in place is planned.</summary>
    public sealed record Promote(CommitRule Rule, bool IsPlanned = false) : KeeperStep;

    /// <summary>Changes the rule of a primary.</summary>
    public sealed record SetRule(CommitRule Rule) : KeeperStep;

    /// <summary>Begins the work that shortens a demotion, such as a checkpoint.</summary>
    public sealed record PrepareDemotion : KeeperStep;

    /// <summary>Ends all writes, without letting a waiting commit succeed. The server may be stopped afterwards.</summary>
    public sealed record Demote : KeeperStep;

    /// <summary>Kills the server, and reports a failure to the manager.</summary>
    public sealed record Fail(Message Reason) : KeeperStep
    {
        /// <summary>What the node's next keepers must know, if this ends a promotion.</summary>
        public FailedPromotions? Promotions { get; init; }
    }

    /// <summary>Asks in the background whether the primary can continue a position.</summary>
    public sealed record Compare(string Source, long Generation, LogPosition Own) : KeeperStep;

    /// <summary>Stops the server and replaces its data, in the background. The data counts as missing while it is half built.</summary>
    /// <param name="Source">The primary.</param>
    /// <param name="Rewinds">Whether an engine that can rewind should do that instead of a copy.</param>
    /// <param name="OldData">What becomes of the present data.</param>
    public sealed record Rebuild(string Source, bool Rewinds, OldDataFate OldData) : KeeperStep
    {
        /// <summary>The changes that the keeper has found expendable; null if the fate does not depend on the changes.</summary>
        public LogPosition? Expendable { get; init; }

        /// <summary>Whether an administrator has asked for it, and therefore knows of the old data.</summary>
        public bool IsOrdered { get; init; }

        /// <summary>A privileged client can write until the server has stopped. Nobody has judged such a change, so it is kept.</summary>
        /// <param name="final">The changes of the stopped server; null if it may have more than its position shows.</param>
        public Rebuild AfterStop(LogPosition? final) =>
            Expendable is null || (final is not null && Expendable.Contains(final))
                ? this
                : this with { Rewinds = false, OldData = OldDataFate.Keep };
    }

    /// <summary>Ends the running rebuild.</summary>
    public sealed record CancelRebuild : KeeperStep;
}

/// <summary>What a new copy does with the data that it replaces.</summary>
public enum OldDataFate
{
    /// <summary>The data stays until an administrator removes it.</summary>
    Keep,

    /// <summary>The data stays until the next copy.</summary>
    KeepForNow,

    /// <summary>The data stays until the next copy, but it goes at once if there is no room for both.</summary>
    DeleteIfNeeded,
}

/// <summary>The answer to <see cref="KeeperStep.Compare"/>.</summary>
public enum CopyRelation
{
    /// <summary>The primary has all changes of the copy.</summary>
    Contained,

    /// <summary>The primary has all changes of the copy, but no longer the log that follows them.</summary>
    LogGone,

    /// <summary>The copy has changes that the primary lacks.</summary>
    HasSurplus,
}
