/*
 * The fencing declarations (docs/internals/self-fencing.md, "A machine that resumes"). The inlines and macros have the names of
 * the methods that they follow in FencingDeclarations. ResumedMachineTests plays the counterexamples on the real core.
 *
 * holds  | pair             | -DNODES=2 -DRINGS=4
 * holds  | three            | -DNODES=3 -DRINGS=2 -DRESTARTS=0
 * large  | three-restart    | -DNODES=3 -DRINGS=2
 * mutant | terms-only       | -DNODES=2 -DRESTARTS=0 -DTERMS_ONLY
 * mutant | same-run-only    | -DNODES=2 -DSAME_RUN_ONLY
 * mutant | mutual-cancels   | -DNODES=2 -DMUTUAL_CANCELS
 * mutant | any-order        | -DNODES=2 -DANY_ORDER
 * mutant | no-outlived      | -DNODES=3 -DRINGS=3 -DRESTARTS=0 -DNO_OUTLIVED
 * mutant | idle-witness     | -DNODES=2 -DIDLE_WITNESS
 * mutant | stays-fenced     | -DNODES=2 -DRINGS=4 -DRESTARTS=0 -DSTAYS_FENCED
 * limit  | witness-is-gone  | -DNODES=2 -DRINGS=4 -DWITHOUT_WITNESS
 * limit  | unseen-run       | -DNODES=2 -DUNSEEN_RUN
 *
 * Two nodes have a quorum device, which may vote for either. One machine can be paused once, with its clocks.
 * It checks that only an overtaken node resets, and that such a node never joins a witness that runs services.
 * It assumes that an exchange is one step, that the disks keep what they get, and that the wall clocks agree.
 */

#ifndef RINGS
#define RINGS 3         /* The rings that form after the first. */
#endif
#ifndef RESTARTS
#define RESTARTS 1      /* Restarts of a manager, and reboots. */
#endif

/* Sets of nodes are bit masks. */
#define BIT(n)      (1 << (n))
#define HAS(set, n) (((set) >> (n)) & 1)
#define EVERYONE    (BIT(NODES) - 1)
#define COUNT(set)  (((set) & 1) + (((set) >> 1) & 1) + (((set) >> 2) & 1))
#define EACH(n)     for (n : 0 .. NODES - 1)

typedef Node {
    byte manager = 1;       /* Its run. */
    byte term;
    byte state = 1;         /* The digest. It is 0 for a manager that has only its disk. */
    byte ring = EVERYONE;
    bool quorate = true;    /* What the node believes. */
    bool busy;
    bool inherited;
    byte outlived;
    byte witnessed;
    byte down;              /* The nodes that need no fencing. */
    byte lastRun[NODES] = 1;
    byte fenced[NODES];     /* The run that was declared fenced, or 0. */
    byte orderedAt[NODES];
    byte waiting[NODES]     /* When a fencing that is under way was ordered, or 0. */
}

Node node[NODES];
byte rings, restarts, clock, terms, states = 1;

/* What no node can know. */
byte quorum = EVERYONE;     /* The nodes that really have quorum. */
byte paused, woken;         /* A woken node has not noticed a new ring yet. */
bool hasPaused;
byte overtaken;             /* The nodes that were declared fenced while their services ran. */
byte misjudged;             /* The same, but by a woken node that has lost quorum without knowing it. */
byte saw[NODES];            /* By node, the fencings that it has seen, if it has really had quorum ever since. */

/* These are 0 between the steps. */
byte a, b, set, donor, keepers, doomed;
bool wins;

#define HasFenced(judge, target)    (node[judge].fenced[target] == node[target].manager)
#define IsMutual(judge, target)     (node[target].fenced[judge] != 0)
#define IsTrusted(judge)            (node[judge].term == node[donor].term)
#define IsOutranked(judge, target)  (!HAS(keepers, target) && IsTrusted(judge) && HasFenced(judge, target) && !IsMutual(judge, target))

#ifdef SAME_RUN_ONLY
#define IsMeant(judge, target)      HasFenced(judge, target)
#else
#define IsMeant(judge, target)      (HasFenced(judge, target) || node[target].inherited)
#endif

#ifdef NO_OUTLIVED
#define IsOutlived(judge, target)   false
#else
#define IsOutlived(judge, target)   (node[judge].orderedAt[target] <= node[target].outlived)
#endif

#if defined(MUTUAL_CANCELS)
#define IsLater(judge, target)      false
#elif defined(ANY_ORDER)
#define IsLater(judge, target)      node[judge].busy
#else
#define IsLater(judge, target)      (node[judge].busy && node[judge].orderedAt[target] > node[target].orderedAt[judge])
#endif

#define IsBusy(n)                   (HAS(set, n) && node[n].busy)
#define AreTwoBusy                  (IsBusy(0) + IsBusy(1) + (NODES > 2 && IsBusy(NODES - 1)) > 1)

#ifdef IDLE_WITNESS
#define MayRunTwice                 true
#else
#define MayRunTwice                 AreTwoBusy
#endif

#ifdef TERMS_ONLY
#define Convicts(judge, target)     false
#else
#define Convicts(judge, target)     (MayRunTwice && HAS(node[judge].witnessed, target) && node[target].state != node[judge].state \
    && IsMeant(judge, target) && !IsOutlived(judge, target) && (!IsMutual(judge, target) || IsLater(judge, target)))
#endif

#ifdef WITHOUT_WITNESS
#define MustKeepOut(judge, target)  (!HAS(overtaken, judge))
#elif defined(UNSEEN_RUN)
#define MustKeepOut(judge, target)  HAS(saw[judge], target)
#else
#define MustKeepOut(judge, target)  (HAS(saw[judge], target) && (HasFenced(judge, target) || node[target].inherited))
#endif

inline EndWitness(n) {
    node[n].quorate = false;
    node[n].witnessed = 0;
    EACH(b) { node[n].waiting[b] = 0 };
    saw[n] = 0;
    quorum = quorum & ~BIT(n)
}

inline Rest(n) {
    node[n].busy = false;
    node[n].inherited = false;
    overtaken = overtaken & ~BIT(n);
    misjudged = misjudged & ~BIT(n)
}

inline RestartManager(n) {
    EndWitness(n);
    node[n].manager++;
    node[n].state = 0;
    node[n].down = 0;
    node[n].ring = BIT(n);
    node[n].inherited = node[n].busy;
    woken = woken & ~BIT(n);
    EACH(b) { if :: b != n && !HAS(paused | woken, b) -> node[b].ring = node[b].ring & ~BIT(n) :: else fi }
}

inline Forget(n, target) {
    node[n].fenced[target] = 0;
    node[n].orderedAt[target] = 0;
    node[n].witnessed = node[n].witnessed & ~BIT(target)
}

/* The highest term wins. The versions of the configuration decide a tie, so any node may win it. */
inline ChooseDonor() {
    if
    :: donor = 0
    :: donor = 1
    :: NODES > 2 -> donor = NODES - 1
    fi;
    d_step {
        keepers = 0;
        EACH(a) { if :: HAS(set, a) && (!HAS(set, donor) || node[a].term > node[donor].term) -> donor = a :: else fi };
        keepers = BIT(donor);
        EACH(a) { if :: HAS(set, a) && node[a].state != 0 && node[a].state == node[donor].state -> keepers = keepers | BIT(a) :: else fi };
        a = 0
    }
}

inline AwaitsFencedNode() {
    doomed = 0;
    EACH(a) {
        EACH(b) {
            if
            :: a != b && HAS(set, a) && HAS(set, b) && node[b].busy && (IsOutranked(a, b) || Convicts(a, b)) -> doomed = doomed | BIT(b)
            :: else
            fi
        }
    };

    /*
     * A woken node may have started the services of a node that it has misjudged, or may be about to if that node has lost
     * quorum since. If it is overtaken itself, it has to go.
     */
    assert((doomed & ~overtaken & ~(AreTwoBusy && overtaken == 0 -> misjudged : misjudged & ~quorum)) == 0);
    EACH(a) { if :: HAS(doomed, a) -> Rest(a); RestartManager(a) :: else fi };
    set = set & ~doomed
}

/* The real members adopt from the hellos. Here the donor collects the declarations first, and the others take them from it. */
inline Adopt() {
    EACH(a) {
        EACH(b) {
            if
            :: a != b && HAS(set, a) && HAS(set, b) ->
                assert(!(HAS(overtaken, b) && node[a].busy && MustKeepOut(a, b)));
                if :: node[a].orderedAt[b] > node[b].outlived -> node[b].outlived = node[a].orderedAt[b] :: else fi;
                node[a].lastRun[b] = node[b].manager
            :: HAS(set, a) && !HAS(set, b) && IsTrusted(a) && node[donor].fenced[b] == 0 ->
                node[donor].fenced[b] = node[a].fenced[b];
                node[donor].orderedAt[b] = node[a].orderedAt[b]
            :: else
            fi
        }
    };
    EACH(a) {
        EACH(b) {
            if
            :: HAS(set, a) && HAS(set, b) -> Forget(a, b); node[a].waiting[b] = 0; saw[a] = saw[a] & ~BIT(b)
            :: HAS(set, a) && !HAS(set, b) && a != donor && (!HAS(keepers, a) || node[a].fenced[b] == 0) ->
                node[a].fenced[b] = node[donor].fenced[b];
                node[a].orderedAt[b] = node[donor].orderedAt[b];
                node[a].witnessed = node[a].witnessed & ~BIT(b);
                node[a].waiting[b] = node[donor].waiting[b];
                saw[a] = saw[a] & ~BIT(b)
            :: else
            fi
        }
    }
}

#define LosesQuorum(n)  (wins || ((node[n].ring & set) != 0 && 2 * COUNT(node[n].ring & ~set) <= NODES))

/* The nodes of the set are a ring now. The others notice that, unless they have stood still. */
inline Install() {
    states++;
    wins = 2 * COUNT(set) > NODES || (NODES == 2 && wins);
    if :: wins -> terms++; quorum = set :: else fi;
    overtaken = (COUNT(set) > 1 -> overtaken & ~set : overtaken);
    misjudged = (COUNT(set) > 1 -> misjudged & ~set : misjudged);
    woken = woken & ~set;
    EACH(a) {
        if
        :: HAS(set, a) ->
            node[a].ring = set;
            node[a].down = node[donor].down & ~set;
#ifndef STAYS_FENCED
            if :: wins && !node[a].quorate && COUNT(set) == 1 -> node[a].down = 0 :: else fi;
#endif
            node[a].state = states;
            node[a].term = (wins -> terms : node[donor].term);
            if :: wins -> node[a].quorate = true :: else -> EndWitness(a) fi
        :: !HAS(set, a) && HAS(paused | woken, a) ->
            if :: LosesQuorum(a) -> saw[a] = 0; quorum = quorum & ~BIT(a) :: else fi
        :: else ->
            if :: LosesQuorum(a) -> EndWitness(a) :: else fi;
            node[a].ring = node[a].ring & ~set
        fi
    }
}

inline FormRing() {
    select(set : 1 .. EVERYONE);
    set = set & ~paused;
    if :: wins = true :: NODES == 2 && COUNT(set) == 1 -> wins = false fi;
    do
    :: set == 0 -> break
    :: else ->
        ChooseDonor();
        d_step { AwaitsFencedNode() };
        if :: doomed == 0 -> d_step { Adopt(); Install(); a = 0 }; skip; break :: else fi
    od;
    rings++
}

#define IsLost(n, m)    (!HAS(node[n].ring | node[n].down, m))
#define Acts(n)         (node[n].quorate && !HAS(paused, n))

/* A wait outlasts the services of any node that has not stood still. A woken node waits by a clock that is behind. */
#define MayEnd(n, m)    (!node[m].busy || HAS(paused | woken | overtaken, m) || HAS(woken, n))

inline Declare(n, m) {
    if
    :: node[m].busy && HAS(quorum, n) -> overtaken = overtaken | BIT(m)
    :: node[m].busy && !HAS(quorum, n) -> misjudged = misjudged | BIT(m)
    :: else
    fi;
    set = node[n].waiting[m];
    EACH(a) {
        if
        :: a == n || (HAS(quorum, n) && HAS(node[n].ring & quorum & ~paused & ~woken, a)) ->
            node[a].fenced[m] = node[n].lastRun[m];
            node[a].orderedAt[m] = set;
            node[a].witnessed = node[a].witnessed | BIT(m);
            node[a].down = node[a].down | BIT(m);
            node[a].waiting[m] = 0;
            if :: HAS(quorum, a) -> saw[a] = saw[a] | BIT(m) :: else fi
        :: else
        fi
    }
}

/* A fencing is ordered by a node that really has quorum. The starts wait for it, unless the service requires only quorum. */
#define MayStart(n)     (HAS(quorum, n) && Acts(n) && !HAS(woken, n) && !node[n].busy && (NODES > 2 || !IsLost(n, 1 - n)))
#define MayOrder(n, m)  (HAS(quorum, n) && Acts(n) && IsLost(n, m) && node[n].waiting[m] == 0)

/* A woken node can go on only if its ring needs no other node. */
#define MayDeclare(n, m) (Acts(n) && node[n].waiting[m] != 0 && MayEnd(n, m) && (HAS(quorum, n) || node[n].ring == BIT(n)))

#define STEPS_OF_PAIR(n, m) \
    :: MayOrder(n, m) -> clock++; node[n].waiting[m] = clock \
    :: MayDeclare(n, m) -> d_step { Declare(n, m); a = 0 }

#define STEPS_OF(n) \
    :: MayStart(n) -> node[n].busy = true \
    :: node[n].busy && !HAS(paused, n) -> d_step { Rest(n) } \
    :: !hasPaused -> hasPaused = true; paused = BIT(n) \
    :: HAS(paused, n) -> paused = 0; woken = BIT(n) \
    :: restarts < RESTARTS && !HAS(paused, n) -> d_step { restarts++; RestartManager(n); b = 0 }

active proctype cluster() {
end:
    do
    :: atomic {
        if
        :: rings < RINGS -> FormRing()
        STEPS_OF(0)
        STEPS_OF(1)
        STEPS_OF_PAIR(0, 1)
        STEPS_OF_PAIR(1, 0)
#if NODES > 2
        STEPS_OF(2)
        STEPS_OF_PAIR(0, 2)
        STEPS_OF_PAIR(1, 2)
        STEPS_OF_PAIR(2, 0)
        STEPS_OF_PAIR(2, 1)
#endif
        fi;
        a = 0; b = 0; set = 0; donor = 0; keepers = 0; doomed = 0; wins = false
    }
    od
}
