"""The mutants of docs/internals/models/leases.pml in the C# code, in the order of the rules in that folder's README."""
from .patches import Edit, Mutant, Test

CORE = "src/Mainstay.Manager.Core/SelfFencing"
BOOK = f"{CORE}/PromiseBook.cs"
END = f"{CORE}/OrderlyEnd.cs"
FEEDING = f"{CORE}/WatchdogFeeding.cs"
FENCER = f"{CORE}/SelfFencer.cs"
MAKER = f"{CORE}/PromiseMaker.cs"
PROOF = f"{CORE}/LeaseProof.cs"
PULSES = f"{CORE}/PulseBook.cs"
WAITS = f"{CORE}/ResetWaits.cs"
WAIVER = f"{CORE}/VoterWaiver.cs"
ASKER = "src/Mainstay.Leases/LeaseNode.cs"
KEEPER = "src/Mainstay.Manager/Watchdog/WatchdogKeeper.cs"

CONFIGURED_VOTERS = "replica.HasQuorumDevice ? [0u, .. replica.Directory.Keys] : [.. replica.Directory.Keys]"


def core(method: str) -> Test:
    return Test("Mainstay.Manager.Core.Tests", method)


def holder(method: str) -> Test:
    return Test("Mainstay.Manager.Tests", f"WatchdogHolderTests.{method}")


def mutant(name: str, test: Test, *edits: Edit) -> Mutant:
    return Mutant(name, test, edits)


MUTANTS = [
    mutant("counts-from-answer",
           Test("Mainstay.Ring.Core.Tests", "AskingTests.A_late_grant_counts_from_its_request"),
           Edit(ASKER, "Renew(from, [[request.Sent]])", "now")),
    Mutant("forgets-grants",
           core("LeaseTests.A_voter_that_restarts_assumes_that_it_has_just_granted"),
           simulated="GrantsForgotten"),
    mutant("too-few-reports",
           core("LeaseTests.A_proof_needs_so_many_voters_that_the_rest_is_no_majority"),
           Edit(PROOF, "[[terms.Voters.Count - terms.Majority + 1]]",
                "Math.Min(2, terms.Voters.Count - terms.Majority + 1)")),
    mutant("no-common-moment",
           core("LeaseTests.A_proof_needs_one_span_in_which_enough_voters_were_silent"),
           Edit(PROOF, "answer.SilentMs[target] - [[afterMomentMs]]", "0")),
    mutant("asks-early",
           core("LeaseTests.A_proof_needs_one_span_in_which_enough_voters_were_silent"),
           Edit(PROOF, "if ([[answer.AskedMs < momentMs]]) return false;", "false")),
    mutant("no-pulse-wait",
           core("LeaseTests.A_lease_that_has_lapsed_long_ago_does_not_shorten_the_wait_for_the_last_pulse"),
           Edit(WAITS, "return [[SelfFencingBounds.WaitMs(leased.AfterPulseMs)]];", "0")),
    mutant("keeps-moment",
           core("LeaseTests.Silences_from_before_the_end_of_the_wait_for_the_last_pulse_prove_nothing"),
           Edit(WAITS, "proof.HasLapsedSince([[downAtMs]])", "long.MinValue")),
    mutant("ignores-vote",
           core("LeaseTests.A_node_that_has_heard_its_partner_long_ago_waits_from_when_it_gets_the_vote"),
           Edit(WAITS, "if ([[!isContinued]] ||", "false")),
    mutant("news-is-no-pulse",
           core("LeaseTests.A_promise_that_a_joining_member_brings_begins_the_wait_again"),
           Edit(FENCER, "if (Promises.Merge(promise) && [[_replica.WithdrawsPromises]]) _waits.NoteNews(", "false")),
    mutant("waits-through-gap",
           core("ResetWaitsTests.The_wait_begins_again_if_the_partner_may_have_had_quorum_with_the_lost_node"),
           Edit(WAITS, "|| [[hasGap]] ||", "false")),
    mutant("trusts-old-promise",
           core("ResetWaitsTests.After_a_gap_a_wait_counts_only_if_the_managers_have_met_again"),
           Edit(WAITS, "_knowsPromises &= quorum.IsQuorate && [[!hasGap]];", "true")),
    mutant("trusts-old-promise/boot",
           core("PromiseEndTests.The_vote_of_a_node_without_a_manager_does_not_confirm_an_old_promise"),
           Edit(WAITS, "_knowsPromises = [[QuorumOverlap.HaveMembersQuorum(replica, state)]];", "true")),
    mutant("unseen-gap",
           core("LeaseTests.A_new_ring_begins_the_wait_again_only_if_it_needs_a_node_without_a_manager"),
           Edit(WAITS, "|| [[MayHideGap(quorum)]])", "false")),
    mutant("stale-ring",
           core("LeaseTests.A_wait_that_runs_out_on_a_ring_that_is_gone_proves_nothing"),
           Edit(WAITS, "[[pulses.IsConfirmedAfter(lastPulse)]]", "true")),
    mutant("confirms-unheard",
           core("LeaseTests.A_report_of_quorum_does_not_confirm_the_pulses_that_a_node_has_sent_alone"),
           Edit(FENCER, "if ([[before is { IsQuorate: false } && quorum.IsQuorate]]) _pulses.Void", "false")),
    mutant("successor-feeds",
           holder("The_next_manager_leaves_the_holder_alone_while_its_end_would_feed_too_late"),
           Edit(KEEPER, "([[permit.IsIdle]] && _isPermitInherited)", "true")),
    mutant("successor-feeds/core",
           core("LeaseTests.A_manager_that_restarts_on_a_lost_node_keeps_to_the_deadline_of_the_last_one"),
           Edit(FENCER, "_pulses.Inherit(_replica.Now.MonotonicMs + [[held]]);",
                "SelfFencingBounds.FeedingMs(facts, _promises.BindingMs)")),
    mutant("starts-by-lease",
           core("LeaseTests.A_lease_without_a_fresh_pulse_keeps_a_node_up_but_starts_nothing"),
           Edit(FENCER, "HoldsLease => [[_lease.IsHeld]];",
                "_lease.IsHeld || (_promises.Lease is not null && !_lease.IsCondemned)")),
    mutant("checks-before-permit",
           holder("A_start_is_refused_if_its_pulse_has_expired_before_the_permit_was_written"),
           Edit(KEEPER, "!becomesBusy || [[IsStillUnfenced(permit)]];", "true")),
    mutant("leases-early",
           core("LeaseTests.A_node_feeds_by_a_lease_only_when_every_quorum_has_stored_it"),
           Edit(MAKER, "isAnnounced && [[QuorumOverlap.IsPartOfEveryLaterQuorum(replica, promises.IsStoredBy)]]",
                "true")),
    mutant("lengthens-early",
           core("LeaseTests.A_node_does_not_feed_by_a_longer_promise_that_the_absent_node_has_not_stored"),
           Edit(MAKER, "!promises.IsUntold && [[!isKnown]];",
                "!isKnown && promises.Own?.Status != WatchdogStatus.Armed")),
    mutant("keeps-long-deadline",
           core("LeaseTests.A_shorter_promise_binds_a_node_that_never_learns_whether_the_others_have_heard_it"),
           Edit(PULSES, "[[_sent.Min(pulse => pulse.DeadlineMs)]]", "_sent[0].DeadlineMs")),
    mutant("keeps-long-deadline/permit",
           core("LeaseTests.The_holder_gets_a_shorter_permit_before_the_others_hear_of_the_shorter_promise"),
           Edit(FENCER, "var hasHolder = [[_watchdog.Holding != WatchdogHolding.None]];", "false")),
    mutant("announces-unwritten",
           core("LeaseTests.The_promise_names_a_lease_until_the_disk_has_lost_it"),
           Edit(BOOK, "PossibleLease => [[_lease ?? _leaseWriting ?? _leaseOnDisk]];", "_lease")),
    mutant("changes-directly",
           core("LeaseTests.A_node_announces_other_terms_only_after_it_has_given_up_its_lease"),
           Edit(MAKER, "[[promises.PossibleLease ?? wanted]]", "wanted ?? promises.PossibleLease"),
           # This guard against a restored disk would also end the old lease.
           Edit(BOOK, "if ([[isOwn]] && promise.Lease?.Terms != _lease) UseLease(null);", "false")),
    mutant("renews-by-new-list",
           core("LeaseTests.Only_the_voters_of_the_promise_renew_a_lease_whatever_the_node_list_says"),
           Edit(FEEDING, "if ([[promises.Lease]] is not { } terms",
                f"promises.Lease is null ? null : promises.Lease with {{ Voters = {CONFIGURED_VOTERS} }}")),
    mutant("waits-by-new-list",
           core("ResetWaitsTests.A_proof_needs_the_voters_of_the_promise_and_not_those_of_the_node_list"),
           Edit(WAITS, "new LeaseProof(promise.NodeId, [[terms]],", f"terms with {{ Voters = {CONFIGURED_VOTERS} }}")),
    mutant("waits-by-new-list/arbiter",
           core("ResetWaitsTests.A_new_arbiter_does_not_answer_for_the_one_that_the_promise_names"),
           Edit(WAITS, "[[arbiter == terms.Arbiter]]", "true")),
    mutant("closes-early",
           core("PromiseEndTests.A_stop_waits_while_an_absent_node_counts_on_the_watchdog"),
           Edit(END, "if (!_isPermitted || [[MustKeepWatchdog(watchdog)]]) return false;", "false")),
    mutant("closes-early/switched-off",
           core("SelfFencingTests."
                "A_node_keeps_its_promise_while_the_only_other_node_cannot_learn_that_it_is_withdrawn"),
           Edit(MAKER, "var isStillOwed = [[isWeaker]] &&", "isWeaker && promises.Own?.Status != WatchdogStatus.Off")),
    mutant("ignores-withdrawal",
           core("ResetWaitsTests.A_wait_fails_if_the_promise_is_withdrawn_meanwhile"),
           Edit(WAITS, "if ([[promises.Find(wait.Target)]] is not { Status: not WatchdogStatus.Armed }", "null")),
    mutant("starts-unarmed",
           core("PromiseEndTests.A_node_starts_nothing_while_an_absent_node_counts_on_a_better_watchdog"),
           Edit(MAKER, "if ([[!promises.IsBroken]]) return null;", "true")),
    mutant("waives-all",
           core("LeaseTests.A_waiver_never_replaces_the_silence_of_a_present_voter"),
           Edit(WAIVER, "[[lacking <= 0 || lacking > surplus]]", "surplus <= 0"),
           Edit(WAIVER, ".Take([[lacking]])", "absent.Count")),
    mutant("waives-surplus",
           core("LeaseTests.A_waiver_never_replaces_the_silence_of_a_present_voter"),
           Edit(WAIVER, "[[LeaseProof.CountNeeded(terms) - (others.Count - absent.Count)]]",
                "Math.Min(absent.Count, terms.Voters.Count - (int)quorum.ExpectedVotes)")),
    mutant("waives-at-once",
           core("LeaseTests.Each_change_of_the_expected_votes_begins_the_waiver_again"),
           Edit(WAITS, "[[before?.ExpectedVotes != quorum.ExpectedVotes]]", "before is null")),
    mutant("voters-take-turns",
           core("LeaseTests.A_voter_that_joins_begins_the_waiver_again"),
           Edit(WAITS, "|| [[HasNewVoter(before, quorum)]])", "false")),
]
