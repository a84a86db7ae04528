namespace Mainstay.Simulator.Excusing;

/// <summary>Every excuse of the simulators' checkers. A test keeps <c>docs/internals/excuses.md</c> equal to this list.</summary>
internal static class Excuses
{
    // This field must come first, because the others add themselves to it.
    private static readonly List<Excuse> s_all = [];

    public static Excuse LyingFenceDevice { get; } = Define(
        "lying-fence-device", "cluster", "RES-1, RES-2",
        "A service starts beside a host that a fence device has falsely reported as down.",
        new KnownFaultRow("lying-fence-device"));

    public static Excuse PausedWithWatchdog { get; } = Define(
        "paused-with-watchdog", "cluster", "RES-1, RES-2, RES-3",
        "A service starts beside a machine that was paused together with its watchdog, or on it before it has met the others."
        + " Or that machine rejoins after the others have lost quorum, with a new manager or after it has gone on without them.",
        new KnownFaultRow("paused-with-watchdog"));

    public static Excuse WatchdogWaitUnchecked { get; } = Define(
        "watchdog-wait-unchecked", "cluster", "RES-2",
        "A service starts elsewhere after it went down unseen on a host with a watchdog.",
        new StatedReason("Nobody reports such a host as down. RES-1 still fails if the service runs there."));

    public static Excuse EarlierFault { get; } = Define(
        "earlier-fault", "cluster", "HEALTHY-1, HEALTHY-2, NEED-1",
        "A host that works again goes down by a fencing or a watchdog that its fault had set off. Or a copy from before its"
        + " return is stopped.",
        new StatedReason("A fencing can arrive after the host's return, and a failed stop or a lost quorum still has to be acted on."));

    public static Excuse SplitOfTwo { get; } = Define(
        "split-of-two", "cluster", "HEALTHY-1, NEED-1",
        "Of two nodes in a split, the one with the higher id is fenced, reset or emptied.",
        new KnownFaultRow("split-of-two"));

    public static Excuse SplitLostByLowerId { get; } = Define(
        "split-lost-by-lower-id", "cluster", "HEALTHY-1, NEED-1",
        "Of two nodes in a split, the one with the lower id is fenced, reset or emptied. Something kept it from fencing at once.",
        new StatedReason("A failing device, a missing manager, a maintenance or an earlier fencing can reverse the race."));

    public static Excuse StalledManager { get; } = Define(
        "stalled-manager", "cluster", "HEALTHY-1, NEED-1",
        "A host resets itself after its manager has hung.",
        new KnownFaultRow("stalled-manager"));

    public static Excuse HangingManager { get; } = Define(
        "hanging-manager", "cluster", "HEALTHY-1, NEED-1",
        "A host is fenced or emptied after its manager has hung for 15.8 s.",
        new StatedReason("The others cannot know what such a manager does. They wait 10 s for its answer, and 8 s for a new one."));

    public static Excuse JoinBesideHungManager { get; } = Define(
        "join-beside-hung-manager", "cluster", "HEALTHY-1, NEED-1",
        "A host resets itself because its restarted manager cannot join while another manager hangs.",
        new KnownFaultRow("join-beside-hung-manager"));

    public static Excuse LossAtLongerTimeouts { get; } = Define(
        "loss-at-longer-timeouts", "cluster", "HEALTHY-1, NEED-1",
        "A host resets itself because a peer is lost within 200 ms after the ring's timeouts were raised.",
        new KnownFaultRow("loss-at-longer-timeouts"));

    public static Excuse HangingPeers { get; } = Define(
        "hanging-peers", "cluster", "HEALTHY-1, NEED-1",
        "A node has quorum only with peers that hang or are paused, and is fenced, reset or emptied.",
        new StatedReason("Without answers from a majority, the node cannot know that it is safe."));

    public static Excuse ManagerAway { get; } = Define(
        "manager-away", "cluster", "HEALTHY-1, NEED-1",
        "A host resets itself after its manager has been away for 2.5 s.",
        new StatedReason("The host's own watchdog does not wait for a new manager as the other nodes do."));

    public static Excuse SbdWithoutDisks { get; } = Define(
        "sbd-without-disks", "cluster", "HEALTHY-1, NEED-1",
        "A host goes down after sbd has lost its disks. Its manager was away or had not joined, its only peer was lost, or a hanging "
        + "manager left it with half of the members.",
        new StatedReason("The host cannot know whether a poison pill was written, so the reset is needed."));

    public static Excuse StoppedNodeFenced { get; } = Define(
        "stopped-node-fenced", "cluster", "HEALTHY-1, NEED-1",
        "A node that has stopped in order is fenced, and a running manager has not seen the stop.",
        new StatedReason("That manager cannot know that the node runs nothing."));

    public static Excuse RemoteOwnerNotReplaced { get; } = Define(
        "remote-owner-not-replaced", "cluster", "NEED-1",
        "A healthy remote host resets itself after the loss of its owner, beside a second fault that delays the takeover.",
        new KnownFaultRow("remote-owner-not-replaced"));

    public static Excuse RemoteWithoutPromise { get; } = Define(
        "remote-without-promise", "cluster", "LIVE-1",
        "A remote node was connected while self-fencing was off, and has no device. The operator has to confirm that it is down.",
        new KnownFaultRow("remote-without-promise"));

    public static Excuse NoOwnerLeft { get; } = Define(
        "no-owner-left", "cluster", "HEALTHY-2, NEED-1",
        "A healthy remote host or guest goes down or is emptied. At one moment, every member on its owner's side had failed,"
        + " lost quorum or been told to leave.",
        new StatedReason("No member could hold the connection."));

    public static Excuse UnseenRemoteInMaintenance { get; } = Define(
        "unseen-remote-in-maintenance", "cluster", "HEALTHY-2, NEED-1",
        "A remote host is fenced after all managers have restarted, because its connection is in maintenance or unmanaged.",
        new KnownFaultRow("unseen-remote-in-maintenance"));

    public static Excuse RemoteStillBanned { get; } = Define(
        "remote-still-banned", "cluster", "HEALTHY-2",
        "A remote host or guest goes down while a start or a hand-over that failed earlier still bans its connection.",
        new StatedReason("The ban can leave no member that may hold the connection."));

    public static Excuse GuestBesideStandby { get; } = Define(
        "guest-beside-standby", "cluster", "HEALTHY-2",
        "A guest is stopped after the target of its machine's migration was put into standby.",
        new StatedReason("A machine that is half migrated to that member can only be restarted."));

    public static Excuse LostMigrationResult { get; } = Define(
        "lost-migration-result", "cluster", "HEALTHY-2, NEED-1",
        "A service is restarted after a manager died during its half of a live migration, or if the source fails between both.",
        new StatedReason("The result of the migration is lost, so only a restart is safe."));

    public static Excuse MigrationFromLeavingRemote { get; } = Define(
        "migration-from-leaving-remote", "cluster", "NEED-1",
        "A service is restarted because its remote source was told to shut down in the first half of a live migration.",
        new StatedReason(
            "The scheduler never migrates from a remote node that shuts down, so the request alone would cost a restart too."));

    public static Excuse DependentCannotStart { get; } = Define(
        "dependent-cannot-start", "cluster", "NEED-1",
        "A working service is stopped because a service that must run with it cannot start or reload there.",
        new StatedReason("The colocation moves both to another host."));

    public static Excuse HalfRecovered { get; } = Define(
        "half-recovered", "cluster", "NEED-1",
        "A service that has just started is stopped again before its dependent has started.",
        new StatedReason("A new plan may still move both, and the recovery is not over."));

    public static Excuse MigrationBesideFault { get; } = Define(
        "migration-beside-fault", "cluster", "MIG-1",
        "A migrating service is stopped after a fault or a change of that service, of an end, or of a host that it prefers.",
        new StatedReason("The event may be a reason to give the migration up. A split or a change of the whole cluster counts too."));

    public static Excuse MigrationOfCutOffGuest { get; } = Define(
        "migration-of-cut-off-guest", "cluster", "MIG-1",
        "A migrating machine is stopped while its guest is cut off.",
        new StatedReason("The cluster may first notice the cut when it moves the connection. It then fences the guest by a stop."));

    public static Excuse MigrationToLeavingNode { get; } = Define(
        "migration-to-leaving-node", "cluster", "MIG-1",
        "A migrating service is stopped after its target, or that guest's host, was told to shut down.",
        new StatedReason("The ring can deliver that request after the migration has begun."));

    public static Excuse OrderBehindLateAction { get; } = Define(
        "order-behind-late-action", "cluster", "ACT-2",
        "An action is ordered while one that a hanging manager began too late still runs.",
        new StatedReason("The coordinator has given the first one up. The second one waits behind it."));

    public static Excuse ActionWithoutQuorum { get; } = Define(
        "action-without-quorum", "cluster", "ACT-3",
        "A returned node probes or stops a resource while a device is still fencing it. It has no quorum.",
        new StatedReason("A node without quorum must find and stop its resources."));

    public static Excuse FencingUnknownToNode { get; } = Define(
        "fencing-unknown-to-node", "cluster", "ACT-3",
        "A returned node gets an action while a device is still fencing it. Its status does not show that fencing as pending.",
        new StatedReason("A partition cannot know what another one does."));

    public static Excuse LateUnfencing { get; } = Define(
        "late-unfencing", "cluster", "UNF-1",
        "A node is unfenced again by a call that is no longer wanted, or was meant for its previous manager.",
        new StatedReason("Such a call can wait behind a hanging device."));

    public static Excuse ForkAfterMinority { get; } = Define(
        "fork-after-minority", "cluster", "CIB-1",
        "A node reports a fork after a minority of the managers has taken changes.",
        new KnownFaultRow("forked-configuration"));

    public static Excuse ForkAfterLostRevisions { get; } = Define(
        "fork-after-lost-revisions", "cluster", "CIB-1",
        "A node reports a fork after a disk has lost revisions.",
        new KnownFaultRow("forked-configuration"));

    public static Excuse ForkInSplit { get; } = Define(
        "fork-in-split", "cluster", "CIB-1",
        "Two nodes fork the history during a maintenance, or beside a fault of their daemons, disks or fencing.",
        new KnownFaultRow("change-lost-in-split"));

    public static Excuse ChangeInFork { get; } = Define(
        "change-in-fork", "cluster", "CIB-1",
        "An acknowledged change is only in the copy of a reported fork.",
        new KnownFaultRow("forked-configuration"));

    public static Excuse ChangeLostWithDisks { get; } = Define(
        "change-lost-with-disks", "cluster", "CIB-1",
        "An acknowledged change is lost without a report, after disks have gone back in time.",
        new StatedReason("No disk knows the change as committed any more."));

    public static Excuse UnchangedRequestUndone { get; } = Define(
        "unchanged-request-undone", "cluster", "CIB-1",
        "An acknowledged request that changed nothing is undone by a node that returns with a newer configuration.",
        new KnownFaultRow("unchanged-request-undone"));

    public static Excuse DeletedInMaintenance { get; } = Define(
        "deleted-in-maintenance", "cluster", "DEL-1",
        "A resource runs on that was deleted during a maintenance, or was found deleted during one.",
        new KnownFaultRow("deleted-left-alone"));

    public static Excuse DeletedAfterFailure { get; } = Define(
        "deleted-after-failure", "cluster", "DEL-1",
        "A deleted resource runs on where the probe for it has failed.",
        new KnownFaultRow("deleted-left-alone"));

    public static Excuse DeletedUnseen { get; } = Define(
        "deleted-unseen", "cluster", "DEL-1",
        "A deleted resource runs on, and no manager that knew of that copy has seen the change that deleted it.",
        new KnownFaultRow("deleted-left-alone"));

    public static Excuse LongerRecovery { get; } = Define(
        "longer-recovery", "cluster", "LIVE-1",
        "A recovery takes more than 300 s.",
        new StatedReason(
            "The ring's hold-out is added to the limit, and so is the time by which a remote host's promise exceeds 60 s."));

    public static Excuse RecoveryWithCleanup { get; } = Define(
        "recovery-with-cleanup", "cluster", "LIVE-1",
        "The simulated administrator cleans up failures on record before the cluster has recovered.",
        new StatedReason("A failure can ban a service until a cleanup. Such a run does not show a recovery without a human."));

    public static Excuse RecoveryWithReboot { get; } = Define(
        "recovery-with-reboot", "cluster", "LIVE-1",
        "The simulated administrator reboots a host whose manager has ended with an error. "
        + "Or a stop has failed in its shutdown, and it has neither a fence device nor a watchdog.",
        new StatedReason("The manager cannot go on safely. Such a run does not show a recovery without a human."));

    public static Excuse ReusedRingId { get; } = Define(
        "reused-ring-id", "ring", "I4, I10",
        "Nodes disagree on the members or messages of a ring whose id may have been used before.",
        new StatedReason("A node that has lost its stored ring id may use an id again."));

    public static Excuse UncheckedRing { get; } = Define(
        "unchecked-ring", "ring", "packets and tokens",
        "The order of packets and the tokens are not checked on a ring whose id may have been used before.",
        new StatedReason("The packets of two rings with one id cannot be told apart. Each such id counts once, with or without harm."));

    public static Excuse PausedHostKeepsQuorum { get; } = Define(
        "paused-host-keeps-quorum", "quorum", "one side has quorum",
        "A host that stood still with its clock still has quorum beside the other side, for at most twice the device's timeout.",
        new StatedReason("The host cannot know that time has passed until its timeouts have run."));

    public static Excuse AsynchronousLoss { get; } = Define(
        "asynchronous-loss", "database", "no commit is lost",
        "A new primary lacks acknowledged commits under asynchronous replication.",
        new KnownFaultRow("database-asynchronous-loss"));

    public static Excuse AcceptedLoss { get; } = Define(
        "accepted-loss", "database", "no commit is lost",
        "Acknowledged commits are missing after a forced promotion.",
        new StatedReason("The administrator has accepted the loss."));

    public static Excuse RestoredBackup { get; } = Define(
        "restored-backup", "database", "no commit is lost",
        "Acknowledged commits are missing after the primary's whole host was turned back, up to the next promotion.",
        new KnownFaultRow("database-host-turned-back"));

    public static Excuse RebuildsAfterForce { get; } = Define(
        "rebuilds-after-force", "database", "one rebuild at a time",
        "Two nodes rebuild at once after a forced promotion.",
        new StatedReason(
            "A forced promotion replaces the record that orders the rebuilds. Too wide: it lasts for the rest of the run."));

    public static Excuse HeldAfterMeddling { get; } = Define(
        "held-after-meddling", "database", "heals by itself",
        "A node waits for an order to rebuild after a restore, a forced promotion or a write on a standby.",
        new StatedReason("It may hold the only copy of some changes. Too wide: it lasts for the rest of the run."));

    public static Excuse AcceptedVolumeLoss { get; } = Define(
        "accepted-volume-loss", "volume", "no write is lost",
        "Acknowledged writes are missing on a copy that is promoted by force.",
        new StatedReason("The administrator has accepted the loss."));

    public static Excuse DiskAndLinkInOneWrite { get; } = Define(
        "disk-and-link-in-one-write", "volume", "no write is lost",
        "The primary's disk fails a write that the peer has confirmed, and the link breaks before the peer hears of that."
        + " It counts each time.",
        new StatedReason(
            "Both disks keep one generation. If the hand-over fails too, nothing shows that the peer has one more write,"
            + " and the owner's copy wins."));

    public static Excuse DisklessAfterResync { get; } = Define(
        "diskless-after-resync", "volume", "no write is lost",
        "The link breaks just as a resync ends, the primary writes and loses its disk,"
        + " and DRBD reconnects before the keeper has cut it off.",
        new StatedReason(
            "Both disks have one generation, so DRBD may serve the copy without those writes. The model refuses that connection."));

    public static Excuse HeldCopy { get; } = Define(
        "held-copy", "volume", "heals by itself",
        "A copy waits for an order to rebuild after a forced promotion, a promotion by hand, or the restore of a forgotten generation.",
        new StatedReason("It may hold the only copy of some writes."));

    public static Excuse UnprovenAfterMeddling { get; } = Define(
        "unproven-after-meddling", "volume", "heals by itself",
        "No copy is promoted after a restore or a promotion by hand, and a further fault.",
        new StatedReason(
            "The changed copy can no longer show that the other one is complete. Too wide: it lasts until the volume has healed."));

    public static Excuse UnprovenWhileJoining { get; } = Define(
        "unproven-while-joining", "volume", "heals by itself",
        "No copy is promoted after the owner's disk has failed in the mode `joining`, and a further fault has prevented the hand-over.",
        new StatedReason("The other copy is newer, but was never listed. The volume waits for a forced promotion."));

    public static Excuse OutdatedPromoted { get; } = Define(
        "outdated-promoted", "volume", "no needless full resync",
        "The other copy is built anew after the promotion of a complete copy that DRBD calls outdated.",
        new StatedReason("DRBD promotes such a copy only by force, and then forgets its generation."));

    public static Excuse DiskGivenUp { get; } = Define(
        "disk-given-up", "volume", "heals by itself",
        "A disk stays detached after it has failed eight times.",
        new StatedReason("Such a disk should be replaced."));

    public static Excuse DoubtedPrediction { get; } = Define(
        "doubted-prediction", "predictions", "predictions come true",
        "More harm comes than a prediction with a doubt has listed.",
        new StatedReason("The prediction has said that it cannot know."));

    public static Excuse IncompleteAlarm { get; } = Define(
        "incomplete-alarm", "predictions", "predictions come true",
        "A prediction names harm, and other harm comes too.",
        new StatedReason("The administrator was warned, but not of everything. Only a false \"safe\" fails the campaign."));

    public static Excuse FalseAlarm { get; } = Define(
        "false-alarm", "predictions", "predictions come true",
        "A prediction names harm, and none comes.",
        new StatedReason("A needless warning harms no service."));

    public static Excuse FlawedCluster { get; } = Define(
        "flawed-cluster", "predictions", "RES-1, RES-2, ACT-1 to ACT-3, UNF-1",
        "A cluster whose predictions are judged breaks a rule of the manager.",
        new StatedReason(
            "Many have a flaw on purpose, such as a missing agent. Too wide: nothing checks that the flaw is the cause."));

    public static IReadOnlyList<Excuse> All => s_all;

    private static Excuse Define(string name, string simulator, string rule, string excused, ExcuseBasis basis)
    {
        var excuse = new Excuse(name, simulator, rule, excused, basis);
        s_all.Add(excuse);
        return excuse;
    }
}
