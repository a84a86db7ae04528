/*
 * Self-fencing by pulses and leases. README.md says what this model checks, assumes and leaves out.
 *
 * holds  | three                | -DDELAYS
 * holds  | five                 | -DFIVE
 * holds  | arbiter              | -DARBITER -DDELAYS
 * holds  | switch               | -DSWITCH -DARBITER
 * holds  | new-list             | -DNEW_LIST
 * holds  | lowered              | -DLOWERED
 * holds  | lowered-five         | -DLOWERED -DFIVE
 * holds  | lowered-turns        | -DLOWERED -DTURNS
 * holds  | withdrawal           | -DWITHDRAWAL -DGAP -DARBITER
 * holds  | gap                  | -DGAP
 * large  | switch-gap           | -DSWITCH -DGAP
 * large  | five-delays          | -DFIVE -DDELAYS
 * large  | new-list-arbiter     | -DNEW_LIST -DARBITER
 * mutant | too-few-reports      | -DFIVE -DTOO_FEW_REPORTS
 * mutant | no-common-moment     | -DNO_COMMON_MOMENT
 * mutant | asks-early           | -DDELAYS -DASKS_EARLY
 * mutant | counts-from-answer   | -DDELAYS -DCOUNTS_FROM_ANSWER
 * mutant | forgets-grants       | -DFORGETS_GRANTS
 * mutant | no-pulse-wait        | -DNO_PULSE_WAIT
 * mutant | keeps-moment         | -DKEEPS_MOMENT
 * mutant | starts-by-lease      | -DSTARTS_BY_LEASE
 * mutant | checks-before-permit | -DCHECKS_BEFORE_PERMIT
 * mutant | ignores-vote         | -DARBITER -DIGNORES_VOTE
 * mutant | leases-early         | -DSWITCH -DLEASES_EARLY
 * mutant | keeps-long-deadline  | -DSWITCH -DKEEPS_LONG_DEADLINE
 * mutant | lengthens-early      | -DSWITCH -DARBITER -DLENGTHENS_EARLY
 * mutant | announces-unwritten  | -DSWITCH -DANNOUNCES_UNWRITTEN
 * mutant | news-is-no-pulse     | -DSWITCH -DNEWS_IS_NO_PULSE
 * mutant | changes-directly     | -DNEW_LIST -DCHANGES_DIRECTLY
 * mutant | renews-by-new-list   | -DRENEWS_BY_NEW_LIST
 * mutant | waits-by-new-list    | -DWAITS_BY_NEW_LIST
 * mutant | confirms-unheard     | -DCONFIRMS_UNHEARD
 * mutant | successor-feeds      | -DSUCCESSOR_FEEDS
 * mutant | closes-early         | -DWITHDRAWAL -DCLOSES_EARLY
 * mutant | ignores-withdrawal   | -DWITHDRAWAL -DIGNORES_WITHDRAWAL
 * mutant | starts-unarmed       | -DWITHDRAWAL -DSTARTS_UNARMED
 * mutant | waits-through-gap    | -DWITHDRAWAL -DGAP -DWAITS_THROUGH_GAP
 * mutant | trusts-old-promise   | -DWITHDRAWAL -DGAP -DTRUSTS_OLD_PROMISE
 * mutant | stale-ring           | -DWITHDRAWAL -DGAP -DSTALE_RING
 * mutant | unseen-gap           | -DWITHDRAWAL -DGAP -DUNSEEN_GAP
 * mutant | waives-all           | -DLOWERED -DWAIVES_ALL
 * mutant | waives-surplus       | -DLOWERED -DWAIVES_SURPLUS
 * mutant | waives-at-once       | -DLOWERED -DWAIVES_AT_ONCE
 * mutant | voters-take-turns    | -DLOWERED -DTURNS -DKEEPS_WAIVER
 * limit  | late-feeding         | -DLATE_FEEDING
 * limit  | last-close-feeds     | -DLAST_CLOSE_FEEDS
 * limit  | paused-machine       | -DPAUSED_MACHINE
 * limit  | more-voters-run      | -DLOWERED -DFIVE -DMORE_VOTERS_RUN
 * limit  | turns-apart          | -DLOWERED -DTURNS -DTURNS_APART
 * limit  | brief-manager        | -DWITHDRAWAL -DGAP -DBRIEF_MANAGER
 */

/* Times are ticks. */
#define R       1       /* The watchdog resets the node so long after its last feeding. */
#define P_SHORT 2       /* The promise of a pulse beside a lease. */
#define P_LONG  4       /* The promise of a pulse that has to do alone. */

/* The promise of a lease. A ring that changes has too many states for the longer one. */
#ifdef LOWERED
#define L 2
#else
#define L 3
#endif

/* The waiter uses a moment T for so long. The searches of changing promises or votes do without that. */
#if defined(SWITCH) || defined(NEW_LIST) || defined(WITHDRAWAL) || defined(LOWERED)
#define LATE 0
#else
#define LATE 1
#endif

/* Voter 0 is the node that gets fenced. Sets of voters are bit masks. */
#if defined(FIVE)
#define VOTERS 5
#define LIST   31
#elif defined(LOWERED)
#define VOTERS 4
#define LIST   15
#elif defined(NEW_LIST) || defined(RENEWS_BY_NEW_LIST) || defined(WAITS_BY_NEW_LIST)
#define VOTERS 4
#define LIST   7
#else
#define VOTERS 3        /* With ARBITER, one of the other two is the arbiter. */
#define LIST   7
#endif
#define NEXT_LIST 11    /* Voter 3 replaces voter 2. */

#define BIT(n)     (1 << (n))
#define HAS(set, n) (((set) >> n) & 1)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3) + HAS(set, 4))
#define IS_MAJORITY(set, list) (2 * COUNT((set) & (list)) > COUNT(list))
#define MIN(a, b)  ((a) < (b) -> (a) : (b))
#define MAX(a, b)  ((a) > (b) -> (a) : (b))

/* The promises that the node makes, in their order. */
#define PLAIN    0      /* P long, no lease. */
#define ENTERING 1      /* P long, a lease. */
#define LEASED   2      /* P short, a lease. */
#define LEAVING  3      /* P long, a lease. */
#define LEFT     4      /* P long, no lease. */
#define RELISTED 5      /* P long, a lease of the next list. */
#define WITHDRAWN 6     /* No promise. With WITHDRAWAL, it follows PLAIN. */
#define P_OF(promise)    (promise == LEASED -> P_SHORT : P_LONG)
#define LIST_OF(promise) (promise == RELISTED -> NEXT_LIST : (promise >= ENTERING && promise <= LEAVING -> LIST : 0))
#define AFTER(promise)   (announced == WITHDRAWN -> WITHDRAWN : promise + 1)

#if defined(SWITCH) || defined(WITHDRAWAL)
#define FIRST PLAIN
#elif defined(NEW_LIST)
#define FIRST LEAVING
#else
#define FIRST LEASED
#endif

/* The node. */
bool isRunning;                 /* A service may run on it, and its permit says so. */
bool isArmed = true;            /* Its watchdog is open. */
byte watchdogLeft;
byte pulseLeft;                 /* The ticks for which its last confirmed pulse lets it feed. */
byte sentLeft;                  /* The same for the pulse that is under way. */
bool isPulseWitnessed;          /* That pulse will be confirmed. */
byte grantLeft[VOTERS];         /* The same for the newest request that each voter has granted. */
byte announced = FIRST;
byte binding = P_OF(FIRST);     /* The P by which it feeds. */
byte feedingList = LIST_OF(FIRST);  /* The voters by whose lease it feeds; 0 for no lease. */
byte diskList = LIST_OF(FIRST);
bool isDeciding;                /* A process has read the clock, and has not acted on it yet. */

/* The voters. One grant and one report can be under way; a sender of 0 means none. */
byte silence[VOTERS];
byte grantSender, grantValue;
byte reportSender, reportValue;

/* The waiter. */
byte known = FIRST;             /* The newest promise that its partition has stored. */
byte pulseAge;                  /* The time since it has heard the node, or has got the arbiter's vote. */
bool hasQuorum = true;
bool hasMoment;
byte momentAge;                 /* The time since T. */
byte covered;                   /* The voters whose silence covers the time from T - L to T. */
bool isFenced;
bool isLeftOut;                 /* It is paused, and the others have formed a ring without it. */
bool isGapHidden;               /* Those others have no managers, so nothing reports that they were away. */
bool knowsPromises = true;      /* Its managers have had quorum by themselves since then. */
byte stored = FIRST;            /* The newest promise that some node of every quorum has stored. */

/* The waiter's ring. The node is in it, as when only its manager has failed. */
byte expected = VOTERS;         /* Its expected votes. */
byte expectedAge;               /* While they are lowered, the time since they changed or a voter joined. */
byte absent;                    /* The voters outside it. They grant unless they are off. */
byte off;                       /* The voters that are off. The waiter does not know which these are. */

hidden byte voter;

/* The rule, under the name that a counterexample shows. */
hidden byte isDownWhenFenced;
#define CHECK(rule, condition) rule = (condition); assert(rule)

#define FRESH(v) (v < VOTERS && grantLeft[v % VOTERS] > 0 -> BIT(v) : 0)
#define GRANTERS (BIT(0) | FRESH(1) | FRESH(2) | FRESH(3) | FRESH(4))
#ifdef RENEWS_BY_NEW_LIST
#define HAS_LEASE (feedingList != 0 && IS_MAJORITY(GRANTERS, NEXT_LIST))
#else
#define HAS_LEASE IS_MAJORITY(GRANTERS, feedingList)
#endif
#define MAY_FEED (!isRunning || pulseLeft > 0 || HAS_LEASE)
#ifdef STARTS_BY_LEASE
#define MAY_START (pulseLeft > 0 || HAS_LEASE)
#else
#define MAY_START (pulseLeft > 0)
#endif

/* Every quorum includes a node that has stored the promise. The node may learn that late. */
#define IS_STORED (stored == announced)
#define IS_RELEASED (stored == WITHDRAWN)
#ifdef STARTS_UNARMED
#define KEEPS_PROMISE true
#else
#define KEEPS_PROMISE isArmed
#endif

#if defined(TOO_FEW_REPORTS)
#define BLOCKS(set) (COUNT(set) >= 2)
#elif defined(WAITS_BY_NEW_LIST)
#define BLOCKS(set) !IS_MAJORITY(31 & ~(set), NEXT_LIST)
#else
#define BLOCKS(set) !IS_MAJORITY(31 & ~(set), LIST_OF(known))
#endif

/* VoterWaiver: so many absent voters count as silent. */
#define RING    (LIST & ~absent)
#define NEEDED  (VOTERS - VOTERS / 2)
#define LACKING (NEEDED - (COUNT(RING) - 1))
#define SURPLUS (VOTERS - expected)
#if defined(WAIVES_ALL)
#define WAIVED COUNT(absent)
#elif defined(WAIVES_SURPLUS)
#define WAIVED MIN(COUNT(absent), SURPLUS)
#else
#define WAIVED (LACKING > 0 && LACKING <= SURPLUS -> LACKING : 0)
#endif
#ifdef WAIVES_AT_ONCE
#define IS_WAIVER_DUE (SURPLUS > 0)
#else
#define IS_WAIVER_DUE (SURPLUS > 0 && expectedAge >= L + momentAge)
#endif
#ifdef LOWERED
#define IS_PROVEN (BLOCKS(covered) || (IS_WAIVER_DUE && COUNT(covered & RING) + WAIVED >= NEEDED))
#else
#define IS_PROVEN BLOCKS(covered)
#endif

#define HAS_QUORUM (hasQuorum && 2 * COUNT(RING) > expected)

/* TryEnd: the waiter sends a pulse after its wait. A ring that is gone confirms none. */
#ifdef STALE_RING
#define IS_OWN_PULSE_CONFIRMED true
#else
#define IS_OWN_PULSE_CONFIRMED (!isLeftOut)
#endif

/* Only a manager stores a promise. */
#ifdef BRIEF_MANAGER
#define OTHERS_STORE true
#else
#define OTHERS_STORE (!isGapHidden)
#endif
#ifdef IGNORES_WITHDRAWAL
#define HAS_DOUBT (!knowsPromises)
#else
#define HAS_DOUBT (!knowsPromises || known == WITHDRAWN)
#endif

inline DropMoment() {
    hasMoment = false;
    momentAge = 0;
    covered = 0;
#ifndef ASKS_EARLY
    reportSender = 0;
    reportValue = 0
#endif
}

/* The pulse wait begins again, so it has not ended by the present T. */
inline RestartWait() {
    pulseAge = 0;
#ifndef KEEPS_MOMENT
    DropMoment()
#endif
}

inline TickNode() {
    if
    :: watchdogLeft > 0 -> watchdogLeft--
    :: watchdogLeft == 0 && isArmed -> isRunning = false; isDeciding = false
    :: else
    fi;
    pulseLeft = pulseLeft - (pulseLeft > 0);
    sentLeft = sentLeft - (sentLeft > 0);
    isPulseWitnessed = isPulseWitnessed && sentLeft > 0;
    for (voter : 1 .. VOTERS - 1) { grantLeft[voter] = grantLeft[voter] - (grantLeft[voter] > 0) }
#ifndef COUNTS_FROM_ANSWER
    grantValue = grantValue - (grantValue > 0);
#endif
    grantSender = (grantValue > 0 -> grantSender : 0)
}

inline TickOthers() {
    for (voter : 1 .. VOTERS - 1) { silence[voter] = MIN(silence[voter] + 1, L + LATE) }
    pulseAge = MIN(pulseAge + 1, P_OF(known));
    expectedAge = (SURPLUS > 0 -> MIN(expectedAge + 1, L + LATE) : 0);
    if
    :: hasMoment && momentAge == LATE -> DropMoment()
    :: else -> momentAge = momentAge + hasMoment
    fi
}

/* The voter has measured its silence at some time between T and now, so the waiter assumes the latest. */
inline TakeReport(sender, value) {
#ifdef NO_COMMON_MOMENT
    covered = covered | (value >= L -> BIT(sender) : 0)
#else
    covered = covered | (value >= L + momentAge -> BIT(sender) : 0)
#endif
}

inline Start() {
    printf("a service starts\n");
    isRunning = true;
    isDeciding = false;
    CHECK(isDownWhenFenced, !isFenced)
}

inline Announce(promise) {
    printf("the node announces promise %d\n", promise);
    announced = promise
}

active proctype Node() {
end:
    do
    :: d_step { printf("a tick passes\n"); TickNode(); TickOthers() }
#ifdef PAUSED_MACHINE
    :: d_step { printf("a tick passes while the node is paused\n"); TickOthers() }
#endif
    :: d_step { MAY_FEED && watchdogLeft < R -> printf("the watchdog is fed\n"); watchdogLeft = R }
#ifdef LATE_FEEDING
    :: d_step { MAY_FEED && !isDeciding -> printf("a feeder reads the clock, and stalls\n"); isDeciding = true }
    :: d_step { isDeciding -> printf("that feeder feeds\n"); isDeciding = false; watchdogLeft = R }
#endif
#ifdef LAST_CLOSE_FEEDS
    :: d_step { watchdogLeft < R -> printf("both feeders die, and the last close feeds\n"); watchdogLeft = R }
#endif
#ifdef SUCCESSOR_FEEDS
    :: d_step { watchdogLeft < R -> printf("a new manager opens the device, which feeds\n"); watchdogLeft = R }
#endif
#ifdef CONFIRMS_UNHEARD
    :: d_step { sentLeft > 0 -> printf("the votes of a later ring confirm the pulse\n"); isPulseWitnessed = true }
#endif
#ifdef WITHDRAWAL
    :: d_step { announced == PLAIN -> Announce(WITHDRAWN) }
    :: d_step {
#ifdef CLOSES_EARLY
        isArmed && announced == WITHDRAWN ->
#else
        isArmed && IS_RELEASED ->
#endif
        printf("the node closes its watchdog\n");
        isArmed = false
    }
    :: d_step { isArmed && !isRunning -> printf("the node boots without a watchdog\n"); isArmed = false }
    :: d_step { !isRunning && IS_RELEASED -> Start() }
#endif
    :: d_step { printf("the node sends a pulse\n"); sentLeft = binding - R; isPulseWitnessed = false }
    :: d_step {
        isPulseWitnessed ->
        printf("the pulse is confirmed\n");
        pulseLeft = MAX(pulseLeft, sentLeft);
        sentLeft = 0;
        isPulseWitnessed = false
    }
    :: d_step {
        grantSender != 0 ->
        printf("the grant of voter %d arrives\n", grantSender);
        grantLeft[grantSender] = MAX(grantLeft[grantSender], grantValue);
        grantSender = 0;
        grantValue = 0
    }
#ifdef CHECKS_BEFORE_PERMIT
    :: d_step { !isRunning && MAY_START -> printf("the manager decides on a start, and stalls\n"); isDeciding = true }
    :: d_step { isDeciding -> Start() }
#else
    :: d_step { !isRunning && MAY_START && KEEPS_PROMISE -> Start() }
#endif
    :: d_step { isRunning -> printf("the service stops\n"); isRunning = false }
    od
}

#if defined(SWITCH) || defined(NEW_LIST)
#define IS_ENTERING (announced == ENTERING || announced == RELISTED)

active proctype Promises() {
end:
    do
    :: d_step { announced == PLAIN -> Announce(ENTERING) }
    :: d_step {
#ifdef LEASES_EARLY
        IS_ENTERING && feedingList != LIST_OF(announced) ->
#else
        IS_ENTERING && feedingList != LIST_OF(announced) && IS_STORED ->
#endif
        printf("the node feeds by the lease\n");
        feedingList = LIST_OF(announced)
    }
    :: d_step {
        announced == ENTERING && feedingList != 0 ->
        binding = P_SHORT;
#ifndef KEEPS_LONG_DEADLINE
        pulseLeft = MIN(pulseLeft, P_SHORT - R);
        sentLeft = MIN(sentLeft, P_SHORT - R);
#endif
        Announce(LEASED)
    }
    :: d_step { announced == LEASED -> Announce(LEAVING) }
    :: d_step {
#ifdef LENGTHENS_EARLY
        announced == LEAVING && feedingList != 0 ->
#else
        announced == LEAVING && feedingList != 0 && IS_STORED ->
#endif
        printf("the node feeds by long pulses, and no longer by the lease\n");
        binding = P_LONG;
        feedingList = 0
    }
    :: d_step {
#ifdef ANNOUNCES_UNWRITTEN
        announced == LEAVING && binding == P_LONG && feedingList == 0 ->
#else
        announced == LEAVING && binding == P_LONG && feedingList == 0 && diskList == 0 ->
#endif
        Announce(LEFT)
    }
#ifdef NEW_LIST
    :: d_step { announced == LEFT -> Announce(RELISTED) }
#endif
#ifdef CHANGES_DIRECTLY
    :: d_step { announced == LEAVING -> Announce(RELISTED) }
#endif
    :: d_step { diskList != feedingList -> printf("the manager writes its disk\n"); diskList = feedingList }

    /* The deadlines outlive a manager, because they are in the permit and in the ring daemon's file. */
    :: d_step { printf("the manager restarts from its disk\n"); feedingList = diskList }
    od
}
#endif

active proctype Waiter() {
end:
    do
    :: d_step {
        sentLeft > 0 && !isPulseWitnessed && !isFenced && !isLeftOut ->
        printf("the waiter's partition hears the pulse\n");
        isPulseWitnessed = true;
        RestartWait()
    }

    /* A promise travels in a pulse, or in the greeting of any member that has it. */
    :: d_step {
        known < announced && !isFenced && !isLeftOut ->
        known = AFTER(known);
        stored = MAX(stored, known);
        printf("the waiter's partition stores promise %d\n", known);
#ifdef NEWS_IS_NO_PULSE
        DropMoment()
#else
        RestartWait()
#endif
    }
#ifdef GAP
    :: d_step { !isLeftOut && !isFenced -> printf("the waiter is paused, and left out\n"); isLeftOut = true }
    :: d_step {
        !isLeftOut && !isFenced ->
        printf("the waiter is paused, and left out by nodes without managers\n");
        isLeftOut = true;
        isGapHidden = true
    }
    :: d_step {
        isLeftOut && sentLeft > 0 && !isFenced ->
        printf("the others hear the pulse\n");
        isPulseWitnessed = true
    }
    :: d_step {
        isLeftOut && OTHERS_STORE && stored < announced && !isFenced ->
        stored = AFTER(stored);
        printf("the others store promise %d\n", stored)
    }

    /* MayHaveMissedQuorum. The nodes of the new ring may have no managers, and then pass nothing on. */
    :: d_step {
        isLeftOut && !isGapHidden ->
        printf("the waiter goes straight to the next quorate ring\n");
        isLeftOut = false;
#ifndef TRUSTS_OLD_PROMISE
        knowsPromises = false;
#endif
#ifndef WAITS_THROUGH_GAP
        RestartWait()
#endif
    }

    /* MayHideGap. The waiter cannot tell whether there was a gap, and keeps its knowledge of the promises. */
    :: d_step {
        isGapHidden ->
        printf("the waiter's next ring needs the vote of a node without a manager\n");
        isLeftOut = false;
        isGapHidden = false;
#ifndef UNSEEN_GAP
        RestartWait()
#endif
    }
    :: d_step {
        !knowsPromises && !isLeftOut && known == stored ->
        printf("the managers have quorum by themselves, and have greeted each other\n");
        knowsPromises = true
    }
#endif
#ifdef LOWERED
    :: d_step {
        COUNT(LIST & ~off) < expected ->
        expected--;
        expectedAge = 0;
        printf("the expected votes are lowered to %d\n", expected)
    }
#endif
#ifdef ARBITER
    :: d_step { hasQuorum && !isFenced -> printf("the arbiter votes for the node\n"); hasQuorum = false }
    :: d_step { !hasQuorum && sentLeft > 0 -> printf("that vote confirms the pulse\n"); isPulseWitnessed = true }
    :: d_step {
        !hasQuorum ->
        printf("the arbiter votes for the waiter\n");
        hasQuorum = true;
#ifndef IGNORES_VOTE
        RestartWait()
#endif
    }
#endif
    :: d_step {
#ifdef NO_PULSE_WAIT
        !hasMoment && !isFenced ->
#else
        !hasMoment && !isFenced && pulseAge >= P_OF(known) ->
#endif
        printf("the waiter takes this moment as T\n");
        hasMoment = true
    }
    :: d_step {
        hasMoment && reportSender != 0 ->
        printf("the report of voter %d arrives\n", reportSender);
        TakeReport(reportSender, reportValue);
        reportSender = 0;
        reportValue = 0
    }
    :: d_step {
        hasMoment && HAS_QUORUM && !HAS_DOUBT && IS_PROVEN && IS_OWN_PULSE_CONFIRMED ->
        printf("the others count the node as fenced\n");
        isFenced = true;
        DropMoment();
        CHECK(isDownWhenFenced, !isRunning)
    }
    od
}

/* The voters are the last processes. A promise without a lease needs none. */
#ifndef WITHDRAWAL
#if defined(SWITCH) || defined(NEW_LIST)
#define V (_pid - 2)
#else
#define V (_pid - 1)
#endif

/* The last two voters come and go. One that is off can have a grant in force for L more ticks. */
#define MOVES     (V >= VOTERS - 2)
#define IS_ON     (!HAS(off, V))
#define RECENT(v) (silence[v] < L -> BIT(v) : 0)
#define RUNNING   ((LIST & ~off) | BIT(V))      /* With this voter. */

/* The assumption of the waiver. With TURNS, a voter may replace another at once if it does so by joining the ring. */
#define FEW_RUN      (COUNT(RUNNING) <= expected)
#define FEW_HAVE_RUN (COUNT(RUNNING | RECENT(VOTERS - 2) | RECENT(VOTERS - 1)) <= expected)
#if defined(MORE_VOTERS_RUN)
#define MAY_LEAVE true
#define MAY_JOIN  true
#elif defined(TURNS)
#define MAY_LEAVE FEW_RUN
#define MAY_JOIN  (COUNT(RUNNING) <= MAX(expected, COUNT(RING) + 1))
#else
#define MAY_LEAVE FEW_HAVE_RUN
#define MAY_JOIN  true
#endif
#if defined(MORE_VOTERS_RUN) || defined(TURNS_APART)
#define MAY_START_APART MAY_LEAVE
#else
#define MAY_START_APART FEW_HAVE_RUN
#endif

inline SwitchOn() {
    silence[V] = (IS_ON -> silence[V] : 0);
    off = off & ~BIT(V)
}

/* A voter may grant at any time, so no refusal is needed for safety. A request that has taken longer is worth less. */
active [VOTERS - 1] proctype Voter() {
end:
    do
    :: d_step {
        IS_ON ->
        printf("voter %d grants a request at once\n", V);
        silence[V] = 0;
        grantLeft[V] = L - R
    }
    :: d_step {
        hasMoment && IS_ON ->
        printf("voter %d reports a silence of %d at once\n", V, silence[V]);
        TakeReport(V, silence[V])
    }
#ifdef DELAYS
    :: d_step { printf("voter %d grants a request\n", V); silence[V] = 0; grantSender = V; grantValue = L - R }
    :: d_step {
#ifndef ASKS_EARLY
        hasMoment ->
#endif
        printf("voter %d reports a silence of %d\n", V, silence[V]);
        reportSender = V;
        reportValue = silence[V]
    }
#endif
#ifdef LOWERED
    :: d_step {
        MOVES && !HAS(absent, V) && MAY_LEAVE ->
        printf("voter %d leaves the ring\n", V);
        absent = absent | BIT(V)
    }
    :: d_step { HAS(absent, V) && IS_ON -> printf("voter %d is switched off\n", V); off = off | BIT(V) }
    :: d_step { !IS_ON && MAY_START_APART -> printf("voter %d starts outside the ring\n", V); SwitchOn() }
    :: d_step {
        HAS(absent, V) && MAY_JOIN ->
        SwitchOn();
        absent = absent & ~BIT(V);
#ifdef KEEPS_WAIVER
        expectedAge = (COUNT(RING) > expected -> 0 : expectedAge);
#else
        expectedAge = 0;
#endif
        expected = MAX(expected, COUNT(RING));
        printf("voter %d joins the ring, which then expects %d votes\n", V, expected)
    }
#endif
    :: d_step {
        IS_ON ->
        printf("the daemon of voter %d restarts\n", V);
#ifdef FORGETS_GRANTS
        silence[V] = L + LATE
#else
        silence[V] = 0
#endif
    }
    od
}
#endif
