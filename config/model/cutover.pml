/*
 * Three sets that follow each other: yields, safe cut-overs and failback. docs/development/cutover-proof.md gives the
 * argument and what this model leaves out. Check it with config/model/run.
 *
 * The verifier reads its limits, its mutation and the rules to check from the environment, so it is compiled once.
 */

#define LIMITS(each) \
    each(WRITES) each(YIELDS) each(REPLACES) each(LOSSES) each(OUTAGES) each(FORCES) each(FAULTS)
#define RULES(each) \
    each(ONE_PRIMARY) each(NO_LOSS) each(NO_DIVERGENCE) each(EQUAL_FAILBACK) each(PROGRESS) each(REPORTED)
#define MUTATIONS(each) \
    each(NO_SUCCESSOR) each(SUCCESSOR_REPLACED) each(IMPORT_ID_REUSED) each(OPEN_BEFORE_COMMIT) \
    each(CANCEL_REOPENS_SOURCE) each(STANDBY_YIELDS) each(YIELD_LOST_WITH_PODS) each(STANDBY_RESTARTS_OPEN) \
    each(OPEN_BEFORE_CATCH_UP) each(RESTORED_YIELD_USABLE) each(UNCOMMITTED_BYTES_SENT) each(ANY_TAKEOVER_MATCHES) \
    each(TAKEOVER_SHOWN_EARLY) each(NO_SOURCE_FORECAST) each(NO_OWN_FORECAST) each(CLOSED_SOURCE_UNREPORTED) \
    each(YIELDED_SET_STARTS_OVER)
#define WITNESSES(each) \
    each(YIELD_DROPPED) each(CUT_OVER_DROPPED) each(SECOND_STANDBY_REFUSED) each(BACK_TO_THE_FIRST_SET) \
    each(DIVERGED_BY_LOSS) each(LATER_IMPORT_REFUSED) each(ALL_CLOSED_FOR_GOOD) each(TWO_PRIMARIES_BY_FORCE)
#define OPTIONS(each) LIMITS(each) RULES(each) MUTATIONS(each) WITNESSES(each)
#define declare(name) hidden byte name;
#define readEnvironment(name) c_code { name = getenv(#name) ? atoi(getenv(#name)) : 0; };
OPTIONS(declare)

#define mutated(name) (name)
#define rule(name, holds) assert(!name || (holds))
/* A situation that the search must find. The verifier reports it as a violation. */
#define witness(name, found) assert(!name || !(found))

#define SETS 3
#define NO_SET SETS

/* OPEN stands for the stages none and cut-over. */
mtype = { OPEN, AWAITING, FOLLOWING, YIELDED };

/* The result of a set's replication stream up to some offset. Each write and each id is one bit; 0 is no id. */
typedef Data {
    mtype stage;
    byte writes;
    short importId;     /* FOLLOWING: the id under which this set asks for a yield */
    short successor;    /* YIELDED: the import id that the yield names */
    short yieldId;      /* of the last yield, own or relayed, until the data changes */
    short takeover;     /* the yield id that held when this set opened */
    byte takeoverWrites /* the data at the takeover's position */
}

Data master[SETS];      /* with the uncommitted tail */
Data committed[SETS];
byte source[SETS];      /* spec.source */
bool lacksQuorum[SETS];
bool isConfirmed[SETS]; /* the master has seen its source's committed yield, */
byte target[SETS];      /* and the source's last writes */

byte writesLeft, yieldsLeft, replacesLeft, lossesLeft, outagesLeft, forcesLeft, faultsLeft;

/* What the rules need to know of the past. No protocol step reads these. */
byte owed;              /* executed writes, except those that a failover or a loss took from their own set */
byte ownTail[SETS];     /* the uncommitted writes of the set's own clients */
bool wasForced;
bool wasDataDiscarded;  /* by a loss of all pods, or by replace-data */
bool wasQuorumLostLate; /* after the check that should have found it */

#define includes(all, some) (((some) & ~(all)) == 0)
#define isOpen(s) (master[s].stage == OPEN)
#define follows(s) (master[s].stage == AWAITING || master[s].stage == FOLLOWING)
#define openSets (isOpen(0) + isOpen(1) + isOpen(2))
#define isDiverged(s) (master[s].stage == FOLLOWING && !includes(master[source[s]].writes, master[s].writes))
#define isSettled(s) (master[s].stage == committed[s].stage && master[s].importId == committed[s].importId \
    && master[s].successor == committed[s].successor \
    && (master[s].stage != YIELDED || master[s].yieldId == committed[s].yieldId))
#define hasTail(s) (!isSettled(s) || master[s].writes != committed[s].writes \
    || master[s].yieldId != committed[s].yieldId || master[s].takeover != committed[s].takeover)

/* A random id is one that occurs nowhere. Ids are reused after that, so that the search is finite. */
#define IDS_PER_SET 4
#define NO_IMPORT (1 << 14)
#define anywhere(field) (master[0].field | master[1].field | master[2].field \
    | committed[0].field | committed[1].field | committed[2].field)
#define firstId(s) (1 << (IDS_PER_SET * (s)))
#define freshId(used) (((used) + firstId(me)) & ~(used))
#define freshYieldId freshId(anywhere(yieldId) | anywhere(takeover))
#define freshImportId (mutated(IMPORT_ID_REUSED) -> firstId(me) \
    : freshId(anywhere(importId) | anywhere(successor)))

#define copy(to, from) to.stage = from.stage; to.writes = from.writes; to.importId = from.importId; \
    to.successor = from.successor; to.yieldId = from.yieldId; to.takeover = from.takeover; \
    to.takeoverWrites = from.takeoverWrites

inline endAttempt(s) {
    isConfirmed[s] = false;
    target[s] = 0
}

inline enter(s, nextStage) {
    master[s].importId = 0;
    master[s].successor = 0;
    master[s].stage = nextStage;
    endAttempt(s)
}

inline forgetTakeover(s) {
    master[s].takeover = 0;
    master[s].takeoverWrites = 0
}

inline spend(budget) {
    budget--;
    faultsLeft--
}

/* ---- Each set's own replication */

#define canWrite (isOpen(me) && writesLeft > 0)
inline write() {
    writesLeft--;
    master[me].writes = master[me].writes | (1 << writesLeft);
    master[me].yieldId = 0;
    owed = owed | (1 << writesLeft);
    ownTail[me] = ownTail[me] | (1 << writesLeft);
    printf("set %d executes write %d\n", me, writesLeft)
}

#define canCommit(s) (hasTail(s) && !lacksQuorum[s])
inline commit() {
    copy(committed[me], master[me]);
    ownTail[me] = 0;
    printf("set %d commits\n", me)
}

/* A failover that keeps a part of the tail is a commit at that point, and then this step. */
#define canFailOver (hasTail(me) && !lacksQuorum[me])
inline failOver() {
    witness(YIELD_DROPPED, master[me].stage == YIELDED && committed[me].stage == OPEN);
    witness(CUT_OVER_DROPPED, isOpen(me) && committed[me].stage == FOLLOWING);
    copy(master[me], committed[me]);
    owed = owed & ~ownTail[me];
    ownTail[me] = 0;
    endAttempt(me);
    printf("set %d fails over and drops its tail\n", me)
}

/* ---- Following a source */

#define sent(s, field) (mutated(UNCOMMITTED_BYTES_SENT) -> master[source[s]].field : committed[source[s]].field)
inline receive() {
    master[me].writes = sent(me, writes);
    master[me].yieldId = sent(me, yieldId)
}

#define canReplicate(s) (master[s].stage == FOLLOWING && includes(sent(s, writes), master[s].writes) \
    && (master[s].writes != sent(s, writes) || master[s].yieldId != sent(s, yieldId)))
inline replicate() {
    receive();
    printf("set %d replicates from %d\n", me, source[me])
}

#define canImport(s) (master[s].stage == AWAITING)
inline import() {
    enter(me, FOLLOWING);
    master[me].importId = freshImportId;
    forgetTakeover(me);
    receive();
    printf("set %d loads a full sync from %d\n", me, source[me])
}

/* An empty standby that the operator has closed imports its source again without approval. */
#define canStartOver(s) (master[s].stage == YIELDED && master[s].yieldId == 0 && master[s].writes == 0 \
    && source[s] != NO_SET && (master[s].successor == 0 || mutated(YIELDED_SET_STARTS_OVER)))
inline startOver() {
    enter(me, AWAITING);
    printf("set %d begins to import %d again\n", me, source[me])
}

/* ---- The safe cut-over */

/*
 * The rehearsal has committed the standby's import id. The reply to YIELD is never needed, so this step also stands for
 * a request whose reply is lost, or whose sender has cancelled or failed over.
 */
#define mayAsk(s) (master[s].stage == FOLLOWING && isSettled(s) && !isDiverged(s) \
    && (!lacksQuorum[s] || mutated(NO_OWN_FORECAST)))
#define mayYield(s) ((!lacksQuorum[s] || mutated(NO_SOURCE_FORECAST)) \
    && (isOpen(s) || (follows(s) -> mutated(STANDBY_YIELDS) : mutated(SUCCESSOR_REPLACED))))
#define canYield(to) (yieldsLeft > 0 && source[to] == me && mayAsk(to) && mayYield(me))
inline yield(to) {
    yieldsLeft--;
    enter(me, YIELDED);
    master[me].successor = master[to].importId;
    master[me].yieldId = freshYieldId;
    printf("set %d yields to %d\n", me, to)
}

/* One INFO reply shows the stage, the successor, the commit and the offset. It may arrive at any later time. */
#define canConfirm(s) (master[s].stage == FOLLOWING && !isConfirmed[s] && master[source[s]].stage == YIELDED \
    && (master[source[s]].successor == master[s].importId || mutated(NO_SUCCESSOR)) \
    && (isSettled(source[s]) || mutated(OPEN_BEFORE_COMMIT)))
inline confirm() {
    isConfirmed[me] = true;
    target[me] = master[source[me]].writes;
    printf("set %d sees that %d has yielded\n", me, source[me])
}

/* Also a lost connection, or a failover that drops nothing. */
inline cancel() {
    endAttempt(me);
    printf("set %d cancels its cut-over\n", me)
}

/* A deposed master of the successor could do this while the next one opens. */
#define canReopenSource (master[me].stage == FOLLOWING && master[source[me]].stage == YIELDED \
    && master[source[me]].successor == master[me].importId && mutated(CANCEL_REOPENS_SOURCE))
inline reopenSource() {
    enter(source[me], OPEN);
    printf("set %d reopens %d\n", me, source[me])
}

#define canOpen(s) (isConfirmed[s] \
    && (includes(committed[s].writes, target[s]) || mutated(OPEN_BEFORE_CATCH_UP)))
inline open() {
    witness(BACK_TO_THE_FIRST_SET, me == 0 && owed == master[me].writes && writesLeft == 0 && owed != 0);
    enter(me, OPEN);
    master[me].takeover = master[me].yieldId;
    master[me].takeoverWrites = (master[me].yieldId != 0 -> master[me].writes : 0);
    printf("set %d opens\n", me)
}

/* ---- Failback: the user points a set that has yielded at another one */

#define showsTakeover(s) (master[s].takeover != 0 && !follows(s) && (isSettled(s) || mutated(TAKEOVER_SHOWN_EARLY)))
#define canFailBack(to) (master[me].stage == YIELDED && master[me].yieldId != 0 \
    && showsTakeover(to) && (master[to].takeover == master[me].yieldId || mutated(ANY_TAKEOVER_MATCHES)))
inline failBack(to) {
    printf("set %d fails back and follows %d\n", me, to);
    rule(EQUAL_FAILBACK, master[me].writes == master[to].takeoverWrites);
    source[me] = to;
    enter(me, FOLLOWING);
    master[me].importId = freshImportId;
    forgetTakeover(me)
}

/* ---- Faults, and what the user can approve */

#define canSpend(budget) (budget > 0 && faultsLeft > 0)

/* The user does not make sets follow each other in a circle, nor replace the data of the primary. */
#define mayFollow(s) (follows(s) || committed[s].stage == FOLLOWING || committed[s].stage == AWAITING \
    || canStartOver(s))
#define leadsHere(s) (mayFollow(s) && (source[s] == me || (mayFollow(source[s]) && source[source[s]] == me)))
#define canReplace(to) (canSpend(replacesLeft) && !isOpen(me) && isSettled(me) && !leadsHere(to))
inline replace(to) {
    spend(replacesLeft);
    wasDataDiscarded = true;
    source[me] = to;
    enter(me, AWAITING);
    printf("set %d gets replace-data and follows %d\n", me, to)
}

/*
 * The set restarts empty, and the operator promotes it as YIELDED unless its status says that it is open. The status
 * has a yield or a cut-over only once that is committed.
 */
inline loseAllPods() {
    spend(lossesLeft);
    wasDataDiscarded = true;
    if
    :: !follows(me) && !isSettled(me) -> copy(master[me], committed[me])
    :: else
    fi;
    owed = (isOpen(me) -> 0 : owed & ~ownTail[me]);
    if
    :: follows(me) && mutated(STANDBY_RESTARTS_OPEN) -> enter(me, OPEN)
    :: follows(me) && !mutated(STANDBY_RESTARTS_OPEN) -> enter(me, YIELDED)
    :: master[me].successor != 0 && mutated(YIELD_LOST_WITH_PODS) -> enter(me, OPEN)
    :: else
    fi;
    if
    :: master[me].successor != 0 && !mutated(RESTORED_YIELD_USABLE) -> master[me].successor = NO_IMPORT
    :: else
    fi;
    master[me].writes = 0;
    master[me].yieldId = 0;
    forgetTakeover(me);
    copy(committed[me], master[me]);
    ownTail[me] = 0;
    printf("set %d loses all its pods\n", me)
}

/* A quorum that is lost during a handover is lost too late for any forecast. */
#define isNamed(s) (master[s].importId != 0 && (anywhere(successor) & master[s].importId) != 0)
#define isHandingOver(s) (master[s].stage == YIELDED || isNamed(s) || !isSettled(s))
inline loseQuorum() {
    spend(outagesLeft);
    lacksQuorum[me] = true;
    wasQuorumLostLate = wasQuorumLostLate || isHandingOver(me);
    printf("set %d loses its quorum for good\n", me)
}

inline force() {
    spend(forcesLeft);
    wasForced = true;
    enter(me, OPEN);
    printf("set %d is forced open\n", me)
}

/* ---- The rules */

#define holdsAllOwed(s) (!isOpen(s) || includes(master[s].writes, owed))
inline checkInvariants() {
    rule(ONE_PRIMARY, wasForced || openSets <= 1);
    rule(NO_LOSS, wasForced || (holdsAllOwed(0) && holdsAllOwed(1) && holdsAllOwed(2)));
    rule(NO_DIVERGENCE, wasForced || wasDataDiscarded || !(isDiverged(0) || isDiverged(1) || isDiverged(2)));
    witness(SECOND_STANDBY_REFUSED, isOpen(1) && master[0].stage == YIELDED && source[2] == 0 && mayAsk(2));
    witness(LATER_IMPORT_REFUSED, master[0].successor == firstId(1) && source[1] == 0 && mayAsk(1) && !isNamed(1));
    witness(TWO_PRIMARIES_BY_FORCE, openSets > 1);
    witness(DIVERGED_BY_LOSS, wasDataDiscarded && (isDiverged(0) || isDiverged(1) || isDiverged(2)))
}

/* A standby of a standby leaves the report to its source. */
#define reportsCause(s) (master[s].stage == YIELDED || isDiverged(s) \
    || (master[source[s]].stage == YIELDED && !mutated(CLOSED_SOURCE_UNREPORTED)))
#define isExplained(s) (reportsCause(s) || (follows(source[s]) && reportsCause(source[s])))

/* These steps need no user but one who repeats the safe cut-over. They come to an end once faults stop. */
#define canProceed(s) (canCommit(s) || canReplicate(s) || canImport(s) || canStartOver(s) \
    || canConfirm(s) || canOpen(s))
#define isStuck (openSets == 0 && !canProceed(0) && !canProceed(1) && !canProceed(2))
inline checkEnd() {
    rule(PROGRESS, wasDataDiscarded || wasQuorumLostLate);
    rule(REPORTED, isExplained(0) && isExplained(1) && isExplained(2));
    witness(ALL_CLOSED_FOR_GOOD, true)
}

#define step(guard, action) d_step { guard -> action; checkInvariants() }
#define next ((me + 1) % SETS)
#define previous ((me + 2) % SETS)

proctype Set(byte me) {
end:
    do
    :: step(canCommit(me), commit())
    :: step(canReplicate(me), replicate())
    :: step(canImport(me), import())
    :: step(canStartOver(me), startOver())
    :: step(canConfirm(me), confirm())
    :: step(canOpen(me), open())
    :: step(canWrite, write())
    :: step(canFailOver, failOver())
    :: step(canYield(next), yield(next))
    :: step(canYield(previous), yield(previous))
    :: step(isConfirmed[me], cancel())
    :: step(canReopenSource, reopenSource())
    :: step(canFailBack(next), failBack(next))
    :: step(canFailBack(previous), failBack(previous))
    :: step(canReplace(next), replace(next))
    :: step(canReplace(previous), replace(previous))
    :: step(canSpend(lossesLeft), loseAllPods())
    :: step(canSpend(outagesLeft) && !lacksQuorum[me], loseQuorum())
    :: step(canSpend(forcesLeft) && !isOpen(me), force())
    od
}

/* Set 0 is the primary, 1 follows it, and 2 follows either. */
init {
    atomic {
        OPTIONS(readEnvironment)
        writesLeft = WRITES;
        yieldsLeft = YIELDS;
        replacesLeft = REPLACES;
        lossesLeft = LOSSES;
        outagesLeft = OUTAGES;
        forcesLeft = FORCES;
        faultsLeft = FAULTS;
        source[0] = NO_SET;
        source[1] = 0;
        if
        :: source[2] = 0
        :: source[2] = 1
        fi;
        d_step {
            enter(0, OPEN);
            enter(1, FOLLOWING);
            master[1].importId = firstId(1);
            enter(2, FOLLOWING);
            master[2].importId = firstId(2);
            copy(committed[0], master[0]);
            copy(committed[1], master[1]);
            copy(committed[2], master[2])
        }
        run Set(0);
        run Set(1);
        run Set(2)
    }
end:
    do
    :: d_step { isStuck -> checkEnd() }
    od
}
