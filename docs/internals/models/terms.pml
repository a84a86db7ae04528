/*
 * Terms and the exchange of revisions. README.md says what this model checks, assumes and leaves out.
 * The inlines have the names of the methods that they follow in ReplicatedState, ManagerCore and ConfigurationStore.
 *
 * holds  | three                 | -DLAYOUT=THREE -DQUICK_NOTES
 * holds  | three-full-disks      | -DLAYOUT=THREE -DFAULTS=1 -DFULL_DISKS=1 -DREPEATS=1
 * holds  | three-few-managers    | -DLAYOUT=THREE -DFAULTS=1 -DFEW_MANAGERS
 * holds  | arbiter               | -DLAYOUT=ARBITER
 * holds  | arbiter-emptied       | -DLAYOUT=ARBITER -DEMPTIED_DISK
 * holds  | arbiter-moving-vote   | -DLAYOUT=ARBITER -DFAULTS=1 -DFULL_DISKS=1 -DREPEATS=2
 * holds  | pair                  | -DLAYOUT=PAIR -DFAULTS=1
 * holds  | pair-late-reports     | -DLAYOUT=PAIR -DFAULTS=1 -DCHANGES=1 -DLATE_REPORTS
 * holds  | arbiter-late-reports  | -DLAYOUT=ARBITER -DFAULTS=1 -DREPEATS=1 -DLATE_REPORTS
 * large  | pair-repeated-report  | -DLAYOUT=PAIR -DFAULTS=1 -DREPEATS=1 -DQUICK_NOTES
 * large  | pair-without-lead     | -DLAYOUT=PAIR -DFAULTS=1 -DREPEATS=1 -DLEAD=0 -DANY_WINNER -DQUICK_NOTES
 * large  | pair-two-faults       | -DLAYOUT=PAIR -DQUICK_NOTES
 * large  | arbiter-full-disks    | -DLAYOUT=ARBITER -DFULL_DISKS=1 -DREPEATS=1 -DQUICK_NOTES
 * large  | three-all-faults      | -DLAYOUT=THREE -DFULL_DISKS=1 -DQUICK_NOTES
 * mutant | rank-by-version       | -DLAYOUT=THREE -DRANK_BY_VERSION
 * mutant | no-promise            | -DLAYOUT=THREE -DNO_PROMISE
 * mutant | commit-after-hello    | -DLAYOUT=THREE -DFAULTS=1 -DCOMMIT_AFTER_HELLO
 * mutant | term-uncounted        | -DLAYOUT=ARBITER -DFAULTS=1 -DREPEATS=1 -DLATE_REPORTS -DTERM_UNCOUNTED
 * mutant | lead-uncounted        | -DLAYOUT=PAIR -DFAULTS=1 -DCHANGES=1 -DLATE_REPORTS -DLEAD_UNCOUNTED
 * mutant | inherited-given-up    | -DLAYOUT=THREE -DFAULTS=1 -DFULL_DISKS=1 -DINHERITED_GIVEN_UP
 * mutant | stays-active          | -DLAYOUT=ARBITER -DFAULTS=1 -DREPEATS=2 -DSTAYS_ACTIVE
 * mutant | lone-change-unmarked  | -DLAYOUT=ARBITER -DFAULTS=1 -DLONE_CHANGE_UNMARKED
 * mutant | emptied-takes-term    | -DLAYOUT=ARBITER -DEMPTIED_DISK -DEMPTIED_TAKES_TERM
 * mutant | rival-takes-term      | -DLAYOUT=PAIR -DFAULTS=1 -DRIVAL_TAKES_TERM
 * mutant | no-lead               | -DLAYOUT=PAIR -DFAULTS=1 -DREPEATS=1 -DLEAD=0
 * mutant | no-late-lead          | -DLAYOUT=PAIR -DFAULTS=1 -DNO_LATE_LEAD
 * mutant | mark-without-term     | -DLAYOUT=ARBITER -DFAULTS=1 -DFULL_DISKS=1 -DMARK_WITHOUT_TERM
 * mutant | answer-before-note    | -DLAYOUT=THREE -DFAULTS=1 -DFEW_MANAGERS -DANSWER_BEFORE_NOTE
 * mutant | no-proposal           | -DLAYOUT=THREE -DFAULTS=1 -DNO_PROPOSAL
 */

#define THREE   1   /* Three nodes. */
#define ARBITER 2   /* Two nodes. An arbiter can give its vote to either, and take it back. */
#define PAIR    3   /* Two nodes with two_node. Each has quorum alone, and tries to fence the other. */

#if LAYOUT == THREE
#define NODES 3
#else
#define NODES 2
#endif
#ifndef CHANGES
#define CHANGES 2
#endif
#ifndef FAULTS
#define FAULTS 2        /* Crashes of a node or of a whole partition, and splits. */
#endif
#ifndef REPEATS
#define REPEATS 0       /* Reports of the quorum that no change of the members has caused. */
#endif
#ifndef FULL_DISKS
#define FULL_DISKS 0    /* How often too few disks can store a change. */
#endif
#ifndef LEAD
#define LEAD 8          /* WinnersLead. Within these bounds, 8 is as much as 1000. */
#endif

/* Sets of nodes and of changes are bit masks. The first change is the configuration that the cluster begins with. */
#define BIT(item)      (1 << (item))
#define EVERYONE    (BIT(NODES) - 1)
#define FOUNDING    1
#define COUNT(set)  (((set) & 1) + (((set) >> 1) & 1) + (((set) >> 2) & 1) + (((set) >> 3) & 1))
#define LOWEST(set) ((set) & 1 -> 0 : ((set) & 2 -> 1 : 2))
#define NEWEST(set) ((set) & 8 -> 3 : ((set) & 4 -> 2 : ((set) & 2 -> 1 : 0)))

typedef Revision {
    byte term;
    byte promised;
    byte changes;       /* Their number is the version. */
    byte committed      /* The changes up to Ancestry.Committed. */
}

mtype = { NO_WRITE, PROMISE, REVISION, NO_RACE, OPEN, TIMED_OUT, WON, WON_LATE, LEADS };

/* The members of a partition share one state. It lies in the slot of their first node, which coordinates. */
typedef Partition {
    byte nodes;         /* The nodes that really share it. */
    byte members;       /* MemberOrder, which learns later of a loss. */
    byte term;
    byte configurationTerm;
    byte changes;
    byte committed;
    byte proposed;      /* Enough members have sent a SeenCommand for it. */
    byte prepared;
    byte receipts;      /* The nodes that have sent a StoredCommand for the goal. */
    mtype race;
    bool isPromised;
    bool isActive;
    bool isDeferred;
    bool isStoring;     /* The goal is not reached yet. */
    bool isCurrent;
    bool isQuorate;
    bool lacksManagers; /* Nodes vote whose managers are no members. */
    bool isNoting;      /* DurabilityState.Unnoted */
    bool isContested;
    bool isUrgent;      /* The prepared change is an agent's. */
    bool hasUrgentChange;
    bool hasOwnChange   /* Ancestry.IsOnMinority */
}

Partition state[NODES];
byte slot[NODES];
Revision disk[NODES];
Revision queued[NODES];
mtype write[NODES];

/* The marks of the ancestries. A run is named after its first change, and 0 is a run without changes. */
byte runOf[NODES];
byte markRun[CHANGES + 1];
byte markVersion[CHANGES + 1];

/* An exchange between its hellos and its end. */
bool isAgreeing, hasLateReport;
byte donor, taker, highestPromise, lateTerms;

byte changesMade, faults, repeats, fullDisks, fencings;
bool hasBegun;

/* What only the checks know. */
byte acknowledged = FOUNDING;
byte noted = FOUNDING;  /* The changes that a disk has known as committed. */
byte urgent;
byte reported;          /* The changes in the copies of forks. */
byte loners;            /* The nodes whose disk has sufficed alone. */
byte bypassed;          /* The nodes whose disk was not needed at some time. */
bool wasEmptied;

hidden byte item, peer, other, isIncluded, isOver, hasWon;
hidden Partition blank;

/* The rules, under the names that a counterexample shows. */
hidden byte isKeptOrReported, isForkNeeded, hasAllAcknowledged, isFoundingKept, isPromiseKept, isWinnerFirst, canFinish;
#define CHECK(rule, condition) rule = (condition); assert(rule)

#define S           state[_pid]
#define GOAL(s)     (s.changes | s.prepared)
#define IS_ALONE(s) (COUNT(s.members) == 1)
#ifdef EMPTIED_TAKES_TERM
#define IS_NEW(s)   false
#else
#define IS_NEW(s)   (s.configurationTerm == 0)
#endif
#define IS_PROVISIONAL(s) (IS_NEW(s) && IS_ALONE(s))
#define MAY_WRITE(s)      (s.isCurrent && (s.isQuorate || IS_PROVISIONAL(s)))
#define TAKES_STORED(s)   (MAY_WRITE(s) || s.isActive && s.isNoting && !s.prepared)
#define VOTES_NEEDED(s)   (IS_ALONE(s) -> 1 : 2)

/* The ranking of ExchangeChoice and NewCluster. The model takes any of equal ranks, so it covers all rules for ties. */
#ifdef RANK_BY_VERSION
#define RANK(s) COUNT(GOAL(s))
#else
#define RANK(s) (GOAL(s) == 0 -> 0 : 8 * s.configurationTerm + COUNT(GOAL(s)))
#endif

/* Any two sets of disks that have sufficed share a node. That is always so if they were majorities. */
#define DISKS_OVERLAP ((loners & bypassed) == 0 && !wasEmptied)

/* Nobody can report a change whose only note was on a disk that has been emptied. */
#ifdef EMPTIED_DISK
#define OWES_ONLY_NOTED 1
#else
#define OWES_ONLY_NOTED 0
#endif
#define OWED (OWES_ONLY_NOTED -> acknowledged & noted : acknowledged)

inline CopyState(to, from) {
    to.nodes = from.nodes; to.members = from.members; to.term = from.term; to.configurationTerm = from.configurationTerm;
    to.changes = from.changes; to.committed = from.committed; to.prepared = from.prepared; to.receipts = from.receipts;
    to.race = from.race; to.isPromised = from.isPromised; to.isActive = from.isActive; to.isDeferred = from.isDeferred;
    to.isStoring = from.isStoring; to.isCurrent = from.isCurrent; to.isQuorate = from.isQuorate;
    to.lacksManagers = from.lacksManagers; to.isContested = from.isContested; to.isUrgent = from.isUrgent;
    to.hasUrgentChange = from.hasUrgentChange; to.hasOwnChange = from.hasOwnChange; to.isNoting = from.isNoting;
    to.proposed = from.proposed
}

inline ClearQueue(n) {
    write[n] = NO_WRITE; queued[n].term = 0; queued[n].promised = 0; queued[n].changes = 0; queued[n].committed = 0
}

inline NoteSufficient(set) {
#if NODES == 2 || defined(FEW_MANAGERS)
    loners = loners | (COUNT(set) == 1 -> set : 0);
    bypassed = bypassed | (EVERYONE & ~set)
#else
    skip
#endif
}

inline NoteOnDisk(n) {
#if OWES_ONLY_NOTED
    noted = noted | disk[n].committed
#else
    skip
#endif
}

/* ---- The disks ---- */

inline StoreGoal(s, n) {
    ClearQueue(n);
    queued[n].promised = s.term;
    write[n] = (s.isPromised -> REVISION : PROMISE);
    if
    :: s.isPromised ->
        s.hasUrgentChange = s.isContested && (s.hasUrgentChange || s.isUrgent);
        if
        :: s.hasUrgentChange -> NoteSufficient(BIT(n))
        :: else
        fi;
        queued[n].term = s.configurationTerm;
        queued[n].changes = GOAL(s);
#ifdef LONE_CHANGE_UNMARKED
        queued[n].committed = s.committed
#else
        queued[n].committed = (s.hasUrgentChange || IS_ALONE(s) && !s.isContested -> GOAL(s) : s.committed)
#endif
    :: else
    fi
}

inline KeepDroppedChanges() {
    other = NEWEST(disk[_pid].committed);
    isIncluded = disk[_pid].committed == 0;
    for (item : 0 .. CHANGES) {
        isIncluded = isIncluded ||
            (queued[_pid].changes & BIT(item)) && markRun[item] == markRun[other] && markVersion[item] >= markVersion[other]
    }
    if
    :: !isIncluded ->
        printf("node %d reports a fork\n", _pid);
        reported = reported | disk[_pid].changes;

        /* An urgent change is stored as committed before its answer, so its fork may be a false alarm. */
        CHECK(isForkNeeded, !DISKS_OVERLAP || (disk[_pid].committed & urgent & ~acknowledged))
    :: else
    fi
}

inline Write() {
    printf("node %d stores a %e, term %d, changes %d\n", _pid, write[_pid], queued[_pid].promised, queued[_pid].changes);
    CHECK(isPromiseKept, queued[_pid].promised >= disk[_pid].promised);
    disk[_pid].promised = queued[_pid].promised;
    if
    :: write[_pid] == REVISION ->
        KeepDroppedChanges();
        disk[_pid].committed = queued[_pid].committed | (disk[_pid].changes == queued[_pid].changes -> disk[_pid].committed : 0);
        disk[_pid].term = queued[_pid].term;
        disk[_pid].changes = queued[_pid].changes;
        NoteOnDisk(_pid)
    :: else
    fi;
    ClearQueue(_pid);
    other = slot[_pid];
    state[other].receipts = state[other].receipts | (state[other].isStoring && TAKES_STORED(state[other]) -> BIT(_pid) : 0)
}

/* The largest searches leave out the writes of the notes, which would multiply their states. */
inline NoteAtOnce() {
    for (item : 0 .. NODES - 1) {
        if
        :: (S.nodes & BIT(item)) && disk[item].changes == S.changes -> disk[item].committed = S.changes
        :: else
        fi;
        if
        :: (S.nodes & BIT(item)) && queued[item].changes == S.changes -> queued[item].committed = S.changes
        :: else
        fi
    }
    acknowledged = acknowledged | S.changes;
    S.isNoting = false
}

/* ---- The replicated state ---- */

inline NewGoal() {
    for (peer : 0 .. NODES - 1) {
        if
        :: S.nodes & BIT(peer) -> StoreGoal(S, peer)
        :: else
        fi
    }
    S.receipts = 0;
    S.isStoring = true
}

inline NewTerm() {
    S.isActive = false;
    S.isDeferred = false;
    S.proposed = 0;
    S.term++;
#ifdef NO_PROMISE
    S.isPromised = true;
    S.configurationTerm = S.term;
#else
    S.isPromised = false;
#endif
#ifndef MARK_WITHOUT_TERM
    runOf[_pid] = 0;
#endif
    NewGoal()
}

inline StoreInOwnTerm() {
    S.configurationTerm = S.term;
    NoteSufficient(S.members);
    NewGoal()
}

inline BeginTerm() {
    if
    :: S.isActive && (!IS_NEW(S) || IS_PROVISIONAL(S))
    :: else ->
        S.isActive = false;
        S.isDeferred = true;
        S.proposed = 0;
        S.isStoring = false;
        S.receipts = 0;
        if
        :: MAY_WRITE(S) && !S.lacksManagers && (S.isQuorate || S.prepared) -> NewTerm()
        :: else
        fi
    fi
}

#ifdef NO_LATE_LEAD
#define CLAIMS_LATE_LEAD(s) false
#else
#define CLAIMS_LATE_LEAD(s) (s.race == WON_LATE && s.hasOwnChange)
#endif
#define IS_REPORT_DUE (!S.isCurrent || S.isContested != (S.race == OPEN) || CLAIMS_LATE_LEAD(S))

/* ReportQuorum, ApplyQuorum and UpdateTerm. */
inline Report() {
    printf("nodes %d hear: quorate %d, managers missing %d, race %e\n", S.nodes, S.isQuorate, S.lacksManagers, S.race);
    if
    :: LAYOUT == PAIR && IS_ALONE(S) && !S.lacksManagers && S.configurationTerm != 0 && S.race == NO_RACE -> S.race = OPEN
    :: else
    fi;
    S.isCurrent = true;
    isOver = S.isContested && S.race != OPEN;
    hasWon = isOver && S.race == WON || CLAIMS_LATE_LEAD(S);
    S.race = (hasWon -> LEADS : S.race);
    S.isContested = S.race == OPEN;
    S.term = S.term + (hasWon -> LEAD : 0);
    hasLateReport = isAgreeing;
#ifndef TERM_UNCOUNTED
    lateTerms = lateTerms + isAgreeing;
#endif
#ifndef LEAD_UNCOUNTED
    lateTerms = lateTerms + (isAgreeing && hasWon -> LEAD : 0);
#endif
    if
    :: !MAY_WRITE(S) ->
        S.receipts = (TAKES_STORED(S) -> S.receipts : 0);
#ifndef STAYS_ACTIVE
        S.isActive = S.isActive && !S.prepared && !S.proposed;
#endif
        S.isActive = S.isActive && !isOver
    :: else
    fi;
    if
    :: S.isActive && hasWon -> NewTerm()
    :: S.isActive && isOver && !hasWon -> StoreInOwnTerm()
    :: else -> BeginTerm()
    fi;

    /* A partition that may write never waits for receipts that nobody will send. */
    other = S.receipts;
    for (item : 0 .. NODES - 1) { other = other | (write[item] != NO_WRITE -> BIT(item) & S.nodes : 0) }
    CHECK(canFinish, !(MAY_WRITE(S) && S.isStoring) || COUNT(other) >= VOTES_NEEDED(S))
}

/* A proposal that outlives its term gets a new mark, so the model drops it and lets a further change stand for it. */
inline Propose() {
    printf("nodes %d propose change %d\n", S.nodes, changesMade);
    S.proposed = BIT(changesMade);
    runOf[_pid] = (runOf[_pid] -> runOf[_pid] : changesMade);
    markRun[changesMade] = runOf[_pid];
    markVersion[changesMade] = COUNT(S.changes) + 1;
    runOf[_pid] = (changesMade < CHANGES -> runOf[_pid] : 0)
}

inline Prepare() {
    printf("nodes %d prepare changes %d, urgent %d\n", S.nodes, S.proposed, S.isUrgent);
    S.prepared = S.proposed;
    S.proposed = 0;
    urgent = urgent | (S.isUrgent -> S.prepared : 0);
    S.hasOwnChange = LAYOUT == PAIR;
    NewGoal()
}

/* Everything in a committed configuration counts as acknowledged once it is noted, whoever has asked for it. */
inline Commit() {
    printf("nodes %d commit changes %d in term %d, contested %d\n", S.nodes, GOAL(S), S.configurationTerm, S.isContested);
    acknowledged = acknowledged | (S.isNoting -> S.committed : 0);
    S.isNoting = !IS_ALONE(S) && !S.isContested && GOAL(S) != S.committed;
#ifdef ANSWER_BEFORE_NOTE
    acknowledged = acknowledged | (S.isNoting -> GOAL(S) : 0);
#endif
    acknowledged = acknowledged | (!S.isNoting && (!S.isContested || S.isUrgent) -> GOAL(S) : 0);
    S.changes = GOAL(S);
    S.prepared = 0;
    S.isUrgent = false;
    if
    :: !S.isContested ->
        CHECK(hasAllAcknowledged, !DISKS_OVERLAP || S.nodes != S.members || (acknowledged & ~S.changes) == 0);
        S.hasOwnChange = S.hasOwnChange && IS_ALONE(S);
        S.committed = S.changes
    :: else
    fi;
    S.isActive = true;
    S.isStoring = false;
    S.receipts = 0;
    if
#ifdef QUICK_NOTES
    :: S.isNoting -> NoteAtOnce()
#else
    :: S.isNoting -> NewGoal()
#endif
    :: else
    fi
}

/* The receipt that completes the goal. The earlier ones change nothing else. */
inline ApplyStored() {
    if
    :: !S.isContested -> NoteSufficient(S.receipts)
    :: else
    fi;
    if
    :: S.isPromised && S.isContested && S.hasUrgentChange && S.configurationTerm != S.term -> StoreInOwnTerm()
    :: !S.isPromised ->
        printf("nodes %d have promised term %d\n", S.nodes, S.term);
        S.isPromised = true;
#ifdef RIVAL_TAKES_TERM
        S.configurationTerm = S.term;
#else
        S.configurationTerm = (IS_PROVISIONAL(S) || S.isContested -> S.configurationTerm : S.term);
#endif
        NewGoal()
    :: else -> Commit()
    fi
}

inline GiveUp() {
    printf("nodes %d lack disks\n", S.nodes);
    fullDisks++;
    S.isUrgent = false;
    if
#ifndef INHERITED_GIVEN_UP
    :: !S.isActive -> S.changes = GOAL(S); S.prepared = 0
#endif
    :: else -> S.prepared = 0; NewTerm()
    fi
}

inline ForgetQuorum(s) {
    s.isCurrent = false; s.isQuorate = false; s.lacksManagers = false;
    s.isDeferred = false; s.isActive = false; s.isStoring = false; s.receipts = 0; s.proposed = 0
}

/* ---- Exchanges ---- */

#define IS_SETTLED_WINNER(s) \
    ((s.race == LEADS || s.race == WON_LATE && !CLAIMS_LATE_LEAD(s)) && s.hasOwnChange && s.isActive && !s.isStoring)

inline Hear(heard) { highestPromise = (heard > highestPromise -> heard : highestPromise) }

inline TakeHellos(from) {
    printf("nodes %d and %d send hellos, and the first keep their state\n", S.nodes, state[from].nodes);
    donor = _pid;
    taker = from;
    Hear(S.term);
    Hear(state[from].term);

    /* The node that has fenced its rival keeps its own changes, once it has nothing left to store. */
#ifndef ANY_WINNER
    CHECK(isWinnerFirst, !(fencings == 1 && IS_SETTLED_WINNER(state[from])))
#endif
}

inline ApplyExchange() {
    printf("the exchange ends\n");
    S.term = highestPromise + lateTerms;
    S.nodes = S.nodes | state[taker].nodes;
    S.members = S.nodes;
    S.race = NO_RACE;
    S.isContested = false;
    ForgetQuorum(S);
    other = LOWEST(S.nodes);
    for (peer : 0 .. NODES - 1) {
        if
        :: state[taker].nodes & BIT(peer) -> StoreGoal(S, peer)
        :: else
        fi;
        slot[peer] = (S.nodes & BIT(peer) -> other : slot[peer])
    }
    CopyState(state[other], S);
    peer = (other == _pid -> taker : _pid);
    CopyState(state[peer], blank);
    isAgreeing = false; hasLateReport = false; donor = 0; taker = 0; highestPromise = 0; lateTerms = 0
}

#define MAY_MEET(from) \
    (!isAgreeing && from != _pid && S.nodes && state[from].nodes && S.nodes == S.members \
        && state[from].nodes == state[from].members && RANK(S) >= RANK(state[from]))

/* ---- Faults ---- */

/* Both sides keep the state, with the receipts that are on their way. Each may deliver those before it learns of the split. */
inline Split(n) {
    other = slot[n];
    if
    :: state[other].nodes != BIT(n) ->
        peer = state[other].nodes & ~BIT(n);
        CopyState(state[n], state[other]);
        CopyState(state[LOWEST(peer)], state[other]);
        state[n].nodes = BIT(n);
        state[LOWEST(peer)].nodes = peer;
        for (item : 0 .. NODES - 1) { slot[item] = (peer & BIT(item) -> LOWEST(peer) : slot[item]) }
        slot[n] = n
    :: else
    fi
}

/* The manager starts again at once, from its disk. Nothing forces it to act, so it may as well be down for long. */
inline FreshState(n) {
    CopyState(state[n], blank);
    ClearQueue(n);
    slot[n] = n;
    runOf[n] = 0;
    state[n].nodes = BIT(n);
    state[n].members = BIT(n);
    state[n].race = NO_RACE;
    state[n].term = disk[n].promised;
    state[n].configurationTerm = disk[n].term;
    state[n].changes = disk[n].changes;
    state[n].committed = disk[n].committed
}

inline EmptyDisk() {
    printf("the disk of node %d is emptied\n", _pid);
    wasEmptied = true;
    disk[_pid].term = 0; disk[_pid].promised = 0; disk[_pid].changes = 0; disk[_pid].committed = 0;
    noted = disk[0].committed | disk[1].committed | disk[NODES - 1].committed
}

/* ---- The steps ---- */

#define HAS_ALL_ON_DISK(n) (write[n] == NO_WRITE && disk[n].changes == S.changes)
#define IS_HEALED (S.nodes == EVERYONE && S.isActive && !S.isStoring \
    && HAS_ALL_ON_DISK(0) && HAS_ALL_ON_DISK(1) && HAS_ALL_ON_DISK(NODES - 1))
#define LOST (OWED & ~S.changes & ~reported)
#ifdef LATE_REPORTS
#define TAKES_REPORTS (!isAgreeing || donor == _pid || taker == _pid)
#else
#define TAKES_REPORTS (!isAgreeing)
#endif
#ifdef COMMIT_AFTER_HELLO
#define TAKES_RECEIPTS true
#else
#define TAKES_RECEIPTS (!isAgreeing)
#endif

#define MAY_BE_HIT (faults > 0 || _pid == NODES - 1)    /* The nodes are alike until the first fault. */
#if LAYOUT == THREE && !defined(FEW_MANAGERS) && !defined(EMPTIED_DISK)
#define NEEDS_REPORTS (!IS_ALONE(S))
#else
#define NEEDS_REPORTS true
#endif
#define MAY_REPORT (S.nodes && S.nodes == S.members && NEEDS_REPORTS && TAKES_REPORTS)
#define MAY_TAKE_RECEIPT (S.isStoring && TAKES_RECEIPTS && TAKES_STORED(S) && COUNT(S.receipts) >= VOTES_NEEDED(S))

/* A side that has not noticed a split yet can propose a change too, but only its own nodes see that. */
#ifdef NO_PROPOSAL
#define IS_SEEN true
#else
#define IS_SEEN (COUNT(S.nodes) >= VOTES_NEEDED(S))
#endif
#define MAY_PROPOSE \
    (TAKES_RECEIPTS && S.isActive && MAY_WRITE(S) && !S.proposed && !S.prepared && (!S.isStoring || S.isNoting) && changesMade < CHANGES)

active [NODES] proctype Node() provided (hasBegun) {
end:
    do
    :: d_step { MAY_TAKE_RECEIPT -> ApplyStored() }
    :: d_step {
        write[_pid] != NO_WRITE && (TAKES_RECEIPTS || hasLateReport) ->
        Write();
        /* No split can come between a lone member and its own receipt, so one step does for both. */
        if
        :: IS_ALONE(S) && MAY_TAKE_RECEIPT -> ApplyStored()
        :: else
        fi
    }
    :: atomic {
        MAY_REPORT && (IS_REPORT_DUE || repeats < REPEATS) ->
        if
        :: S.isQuorate = !IS_ALONE(S) || LAYOUT == PAIR; S.lacksManagers = false
        :: LAYOUT == ARBITER && IS_ALONE(S) -> S.isQuorate = true; S.lacksManagers = false
#ifdef FEW_MANAGERS
        :: IS_ALONE(S) -> S.isQuorate = true; S.lacksManagers = true
#endif
        fi;
        repeats = repeats + !IS_REPORT_DUE;
        d_step { Report() }
    }
    :: d_step { !isAgreeing && S.isDeferred && MAY_WRITE(S) -> printf("a request begins a term at nodes %d\n", S.nodes); NewTerm() }
    :: atomic {
        MAY_PROPOSE && IS_SEEN || S.proposed && TAKES_RECEIPTS && MAY_WRITE(S) ->
        if
        :: skip
        :: LAYOUT == PAIR -> S.isUrgent = true
        fi;
        d_step {
            /* If nothing comes between a proposal and its receipts, one step does for both. */
            if
            :: !S.proposed -> changesMade++; Propose()
            :: else
            fi;
            Prepare()
        }
    }
    :: d_step { !IS_ALONE(S) && MAY_PROPOSE && IS_SEEN && (faults < FAULTS || repeats < REPEATS) -> changesMade++; Propose() }
#if FULL_DISKS
    :: d_step {
        !isAgreeing && fullDisks < FULL_DISKS && S.prepared && S.isStoring && MAY_WRITE(S) &&
            COUNT(S.receipts | S.members & ~S.nodes) < VOTES_NEEDED(S) -> GiveUp()
    }
#endif
    :: d_step { !isAgreeing && S.nodes != S.members -> printf("nodes %d notice a loss\n", S.nodes); S.members = S.nodes; ForgetQuorum(S) }
    :: atomic {
        if
        :: MAY_MEET(0) -> taker = 0
        :: MAY_MEET(1) -> taker = 1
#if NODES == 3
        :: MAY_MEET(2) -> taker = 2
#endif
        fi;
        isAgreeing = true;
#if defined(LATE_REPORTS) || defined(COMMIT_AFTER_HELLO)
        d_step { TakeHellos(taker) }
    }
    :: d_step { isAgreeing && donor == _pid -> ApplyExchange() }
#else
        /* Only a late report changes a term or a revision between the hellos and the choice. Without it, one step does for both. */
        d_step { TakeHellos(taker); ApplyExchange() }
    }
#endif

    :: atomic {
        !isAgreeing && faults < FAULTS && (MAY_BE_HIT || COUNT(S.nodes) > 1) ->
        if
        :: MAY_BE_HIT && state[slot[_pid]].nodes != BIT(_pid) -> printf("node %d is cut off\n", _pid); d_step { Split(_pid) }
        :: MAY_BE_HIT ->
            printf("node %d crashes\n", _pid);
            d_step { Split(_pid) };
#ifdef EMPTIED_DISK
            if
            :: !wasEmptied -> d_step { EmptyDisk() }
            :: skip
            fi;
#endif
            printf("its manager starts again\n");
            d_step { FreshState(_pid) }
        :: COUNT(S.nodes) > 1 ->
            d_step {
                printf("nodes %d crash\n", S.nodes);
                other = S.nodes;
                for (peer : 0 .. NODES - 1) {
                    if
                    :: other & BIT(peer) -> FreshState(peer)
                    :: else
                    fi
                }
                skip
            }
        fi;
        faults++
    }
#if LAYOUT == PAIR
    :: d_step { !isAgreeing && S.race == OPEN -> printf("the race of node %d times out\n", _pid); S.race = TIMED_OUT }
    :: d_step {
        !isAgreeing && (S.race == OPEN || S.race == TIMED_OUT && !S.isContested) && fencings < FAULTS ->
        printf("node %d fences its rival\n", _pid);
        fencings++;
        S.race = (S.race == OPEN -> WON : WON_LATE);
        FreshState(1 - _pid)
    }
#endif

    /* CIB-1: when all nodes are together again, each acknowledged change is in force or in a reported fork. */
    :: d_step { IS_HEALED -> CHECK(isKeptOrReported, LOST == 0); CHECK(isFoundingKept, S.changes & FOUNDING) }
    od
}

init {
    d_step {
        state[0].nodes = EVERYONE; state[0].members = EVERYONE; state[0].race = NO_RACE;
        state[0].term = 1; state[0].configurationTerm = 1; state[0].changes = FOUNDING; state[0].committed = FOUNDING;
        state[0].isPromised = true; state[0].isActive = true; state[0].isCurrent = true; state[0].isQuorate = true;
        for (item : 0 .. NODES - 1) {
            disk[item].term = 1; disk[item].promised = 1; disk[item].changes = FOUNDING; disk[item].committed = FOUNDING;
            write[item] = NO_WRITE
        }
        hasBegun = true
    }
end:
    false
}
