package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One attempt to move the writes from the source to the set. Each stage tells the source something, asks in the same
/// breath where its history ends, and waits until a write quorum of the set holds that much.
///
/// ```
///   WAITING ──── caught up ───► HOLDING ─── caught up ───► FENCING ─── caught up ───► writes open here
///   nothing      in 100 ms      CLIENT PAUSE    in 1 s     the source refuses         CLIENT UNPAUSE
///      │                           │                       writes for good
///      └── no master ──► FAILED ◄──┴── too slow, link lost ── │ the fence is refused
/// ```
/// Nothing is lost because of the last stage alone: its answer comes behind the fence, on the same connection. The
/// pause may run out, be ended by somebody else, or be refused. It only lets clients of the source wait, and not fail,
/// while the attempt can still be given up.
///
/// **A fence is never taken back.** This node may have been deposed without knowing it, and its successor may have
/// opened writes. So from FENCING on an attempt only goes forward, and any later master can make it again. An
/// attempt that finds the source closed begins there: to give up would leave both sides without writes.
///
/// **The fence is `min-replicas-to-write`, not `REPLICAOF`.** The source keeps its data and stays a master: it still
/// serves the rest of its stream when the link, or this node, is lost in the midst.
public final class Cutover {
    static final long REHEARSAL_NANOS = 100_000_000;
    static final long HOLD_NANOS = 1_000_000_000;
    static final long RETRY_NANOS = 250_000_000;

    /// Between two questions whether another set has committed its fence.
    private static final long POLL_NANOS = 1_000_000;

    /// Ends by itself, should this node die.
    static final List<String> PAUSE = List.of("CLIENT", "PAUSE", "2000", "WRITE");

    static final List<String> UNPAUSE = List.of("CLIENT", "UNPAUSE");

    /// So that a restart of the source does not open it again, where it has a file that it may write.
    static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

    /// A lag of 0 would switch the rule off.
    static final List<List<String>> FENCE = List.of(
            List.of("CONFIG", "SET", "min-replicas-max-lag", "10"),
            List.of("CONFIG", "SET", SourceInfo.FENCE_SETTING, SourceInfo.FENCE_VALUE));

    /// The setting of one node would end with its mastership.
    static final List<List<String>> FENCE_OF_A_SET = List.of(List.of("REPLICASET", "YIELD"));

    /// How far the fence is on its way into the source's file. That comes before the set opens: afterwards nobody would
    /// do it for a master that is lost.
    private enum Rewrite {
        NOT_YET,
        DUE,
        ANSWERED
    }

    public enum Stage {
        WAITING,
        HOLDING,
        FENCING,
        FAILED
    }

    /// What the set holds at this moment.
    ///
    /// @param position in the source; empty while no stream flows
    /// @param offset the same in the set's own history
    /// @param committedOffset how much of that a write quorum holds
    public record Held(Optional<SourcePosition> position, long offset, long committedOffset) {}

    public sealed interface Step {
        record Wait() implements Step {}

        /// Send these and then INFO, and tell [#answered] or [#lost].
        record Ask(List<List<String>> commands) implements Step {}

        /// Open writes; then send [#lastWords].
        record Open() implements Step {}
    }

    private final boolean fences;
    private Stage stage = Stage.WAITING;
    private String note = "the link to the source is not up";
    private boolean isAsking;
    private boolean isOfSet;
    private boolean mayBeFenced;
    private boolean wasFoundClosed;
    private boolean mayBePaused;
    private SourceInfo.Scripts scripts = SourceInfo.Scripts.OBEY_FENCE;
    private Rewrite rewrite = Rewrite.NOT_YET;
    private Optional<String> rewriteRefusal = Optional.empty();
    private long notBeforeNanos;
    private long heldSinceNanos;
    private Optional<SourceInfo> lastInfo = Optional.empty();
    private Optional<SourcePosition> lastHeld = Optional.empty();
    private @Nullable SourcePosition target;
    private long targetSinceNanos;
    private long offsetAtTarget = Long.MAX_VALUE;

    /// @param fences false where a person vouches that nobody writes to the source any more
    public Cutover(boolean fences, long nowNanos) {
        this.fences = fences;
        this.notBeforeNanos = nowNanos;
    }

    public boolean fences() {
        return fences;
    }

    public Stage stage() {
        return stage;
    }

    /// What it waits for, or why it has failed.
    public String note() {
        return note;
    }

    /// How it went, at the moment at which the set opens.
    public String outcome(long nowNanos) {
        if (!fences) {
            return "all that the source held is here, and it was not closed for writes";
        }
        String wait = wasFoundClosed
                ? "writes were closed before this attempt"
                : "writes were held for " + Math.ceilDiv(nowNanos - heldSinceNanos, 1_000_000) + " ms";
        return "no write was lost, " + wait + ", and the source refuses them"
                + rewriteRefusal
                        .map(why -> ". It takes writes again if it restarts, since it could not rewrite its file ("
                                + why + ")")
                        .orElse(" from now on")
                + (scripts == SourceInfo.Scripts.OBEY_FENCE ? "" : ". A script could still write there");
    }

    /// @param canAsk the connection to the source is there, and free
    public Step next(Held held, boolean canAsk, long nowNanos) {
        if (held.position().isPresent()) {
            lastHeld = held.position();
        }
        if (stage == Stage.HOLDING && nowNanos - heldSinceNanos > HOLD_NANOS) {
            fail("the set did not catch up within a second of holding the source's writes");
        }
        SourcePosition wanted = target;
        if (wanted != null && isReached(wanted, held)) {
            target = null;
            if (stage == Stage.FENCING || !fences) {
                return new Step.Open();
            }
            advance(nowNanos);
        } else if (wanted != null && nowNanos - targetSinceNanos > patienceNanos()) {
            note = offsetAtTarget == Long.MAX_VALUE
                    ? "the set is behind the source"
                    : "too few of the set's nodes keep up with its master";
            askAgain(nowNanos + RETRY_NANOS);
        }
        boolean isDue = target == null && !isAsking && canAsk && nowNanos - notBeforeNanos >= 0;
        return isDue ? ask(held) : new Step.Wait();
    }

    private boolean isReached(SourcePosition wanted, Held held) {
        if (held.position().filter(position -> position.includes(wanted)).isPresent()) {
            offsetAtTarget = Math.min(offsetAtTarget, held.offset());
        }
        return held.committedOffset() >= offsetAtTarget;
    }

    private long patienceNanos() {
        return stage == Stage.WAITING ? REHEARSAL_NANOS : HOLD_NANOS;
    }

    private void advance(long nowNanos) {
        if (stage == Stage.HOLDING) {
            beginFencing();
        } else if (nowNanos - targetSinceNanos <= REHEARSAL_NANOS) {
            stage = Stage.HOLDING;
            note = "the last writes are on their way";
            heldSinceNanos = nowNanos;
        }
    }

    private void beginFencing() {
        stage = Stage.FENCING;
        note = "the source has not confirmed that it is closed";
    }

    /// To close such a source would leave both sides without writes, for nothing.
    private boolean isOutOfReach() {
        return lastHeld.flatMap(position -> lastInfo.filter(info -> !info.continues(position)))
                .isPresent();
    }

    private Step ask(Held held) {
        if (stage == Stage.FENCING && isOutOfReach()) {
            note = "the source has come back with another history, which the set can't catch up with, and is not closed"
                    + " again. Take the annotation away, and see whether the source takes writes";
            return new Step.Wait();
        }
        Step step = switch (stage) {
            case WAITING ->
                held.position().isPresent() ? new Step.Ask(fences ? SourceInfo.SURVEY : List.of()) : new Step.Wait();
            case HOLDING -> new Step.Ask(List.of(PAUSE));
            case FENCING -> new Step.Ask(rewrite == Rewrite.DUE ? List.of(REWRITE) : fence());
            case FAILED -> new Step.Wait();
        };
        isAsking = step instanceof Step.Ask;
        mayBePaused |= stage == Stage.HOLDING;
        return step;
    }

    private List<List<String>> fence() {
        return isOfSet ? FENCE_OF_A_SET : FENCE;
    }

    /// The source has answered. Answers to questions of others do no harm.
    ///
    /// @param refusal its first error to the commands; empty for none
    public void answered(Optional<String> refusal, SourceInfo info, long nowNanos) {
        boolean isMine = isAsking && stage != Stage.FAILED;
        isAsking = false;
        lastInfo = Optional.of(info);
        if (!isMine) {
            return;
        }
        boolean isFencing = stage == Stage.FENCING;
        isOfSet = info.isSet();
        if (rewrite == Rewrite.DUE) {
            rewrite = Rewrite.ANSWERED;
            rewriteRefusal = refusal;
        } else if (isFencing && refusal.isPresent()) {
            hinder("the source can't be closed for writes: " + refusal.get(), nowNanos);
            return;
        }
        boolean isSurvey = fences && stage == Stage.WAITING;
        mayBeFenced |= isFencing || (isSurvey && info.isClosed());
        scripts = isSurvey ? info.scripts() : scripts;
        if (!info.isMaster()) {
            hinder("the source is a replica, and writes would go on at its master", nowNanos);
        } else if (scripts == SourceInfo.Scripts.PASS_FENCE) {
            hinder(
                    "the source has scripts, and a Redis before 7.0 can't be closed for their writes. Stop those who run"
                            + " them and SCRIPT FLUSH, or stop all writers and cut over unfenced",
                    nowNanos);
        } else if (isSurvey && mayBeFenced) {
            wasFoundClosed = true;
            heldSinceNanos = nowNanos;
            beginFencing();
        } else if (isFencing && isOfSet && !info.hasYielded()) {
            note = "too few nodes of the source know that it is closed";
            askAgain(nowNanos + (nowNanos - heldSinceNanos > HOLD_NANOS ? RETRY_NANOS : POLL_NANOS));
        } else if (isFencing && !isOfSet && rewrite == Rewrite.NOT_YET) {
            rewrite = Rewrite.DUE;
        } else {
            target = info.end();
            targetSinceNanos = nowNanos;
            offsetAtTarget = Long.MAX_VALUE;
        }
    }

    /// The connection to the source is gone. What was asked may have been done.
    public void lost(String why, long nowNanos) {
        mayBeFenced |= stage == Stage.FENCING && isAsking;
        isAsking = false;
        // Whoever answers next may be another process.
        rewrite = Rewrite.NOT_YET;
        switch (stage) {
            case WAITING -> {
                note = why;
                askAgain(nowNanos);
            }
            case HOLDING, FENCING -> hinder(why, nowNanos);
            case FAILED -> {}
        }
    }

    private void hinder(String why, long nowNanos) {
        if (mayBeFenced) {
            note = why;
            askAgain(nowNanos + RETRY_NANOS);
        } else {
            fail(why);
        }
    }

    private void askAgain(long atNanos) {
        target = null;
        notBeforeNanos = atNanos;
    }

    private void fail(String why) {
        stage = Stage.FAILED;
        note = why;
        target = null;
    }

    /// What the source is still to be told when the attempt is over. Told once.
    public List<List<String>> lastWords() {
        List<List<String>> words = mayBePaused ? List.of(UNPAUSE) : List.of();
        mayBePaused = false;
        return words;
    }

    /// Nanoseconds until [#next] may have a question although nothing has happened; negative where that is past.
    public long untilQuestionNanos(long nowNanos) {
        return notBeforeNanos - nowNanos;
    }
}
