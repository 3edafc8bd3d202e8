package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One attempt to move writes from the source server to the replica set. Each stage sends commands to the source,
/// pipelined with an INFO for its replication offset, and waits until a write quorum of the replica set reaches that
/// offset.
///
/// ```
///   WAITING ──── caught up ───► HOLDING ─── caught up ───► FENCING ─── caught up ───► writes open here
///   no change    in 100 ms      CLIENT PAUSE    in 1 s     the source rejects         CLIENT UNPAUSE
///      │                           │                       writes permanently
///      └── no master ──► FAILED ◄──┴── too slow, link lost ── │ the fence is rejected
/// ```
/// The last stage alone guarantees that no write is lost: its INFO follows the fence on the same connection. The pause
/// may expire, be lifted by another client, or be rejected. It only makes the source's clients wait instead of fail
/// while the attempt can still be aborted.
///
/// **A fence is never undone.** This node may have been deposed without knowing it, and its successor may accept writes
/// already. So from FENCING on an attempt only moves forward, and any later master can repeat it. An attempt that finds
/// the source fenced starts in FENCING, since aborting would leave neither side writable.
///
/// **The fence is `min-replicas-to-write`, not `REPLICAOF`.** The source keeps its data and stays a master, so it can
/// still serve the rest of its replication stream if the link or this node fails midway.
public final class Cutover {
    static final long REHEARSAL_NANOS = 100_000_000;
    static final long HOLD_NANOS = 1_000_000_000;
    static final long RETRY_NANOS = 250_000_000;

    /// The interval for polling a source that is itself a replica set, until a quorum of its nodes has recorded
    /// that writes are blocked.
    private static final long POLL_NANOS = 1_000_000;

    /// Pauses the source's writes. The pause expires by itself in case this node dies.
    static final List<String> PAUSE = List.of("CLIENT", "PAUSE", "2000", "WRITE");

    static final List<String> UNPAUSE = List.of("CLIENT", "UNPAUSE");

    /// Keeps the source's writes blocked across a restart, if the source has a writable config file.
    static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

    /// Makes the source reject writes. `min-replicas-max-lag` is set too, because 0 would disable
    /// `min-replicas-to-write`.
    static final List<List<String>> FENCE = List.of(
            List.of("CONFIG", "SET", "min-replicas-max-lag", "10"),
            List.of("CONFIG", "SET", SourceInfo.FENCE_SETTING, SourceInfo.FENCE_VALUE));

    /// Blocks writes on a source that is itself a replica set. A CONFIG SET on its master would not survive a failover.
    static final List<List<String>> FENCE_OF_A_SET = List.of(List.of("REPLICASET", "YIELD"));

    /// Progress of the CONFIG REWRITE that keeps the source's writes blocked across a restart. It runs before the
    /// replica set accepts writes, because after that point a new master would not retry it if this one failed.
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

    /// The replica set's current replication progress.
    ///
    /// @param position the position in the source's replication stream; empty while not streaming
    /// @param offset the corresponding offset in the replica set's own stream
    /// @param committedOffset the offset in that stream that a write quorum has reached
    public record Progress(Optional<SourcePosition> position, long offset, long committedOffset) {}

    public sealed interface Step {
        record Wait() implements Step {}

        /// Send these commands and INFO to the source, then call [#answered] or [#lost].
        record Ask(List<List<String>> commands) implements Step {}

        /// Start accepting writes, then send [#cleanupCommands] to the source.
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

    /// @param fences false if the user guarantees that all writes to the source have stopped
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

    /// Describes what the cut-over is waiting for, or why it failed.
    public String note() {
        return note;
    }

    /// Summarizes the cut-over for the user. Called when the replica set starts accepting writes.
    public String outcome(long nowNanos) {
        if (!fences) {
            return "all of the source's data was replicated, and its writes were not blocked";
        }
        String wait = wasFoundClosed
                ? "writes were already blocked before this attempt"
                : "writes were held for " + Math.ceilDiv(nowNanos - heldSinceNanos, 1_000_000) + " ms";
        return "no write was lost, " + wait + ", and the source refuses them"
                + rewriteRefusal
                        .map(why -> ". It will accept writes again if it restarts, because CONFIG REWRITE failed ("
                                + why + ")")
                        .orElse(" from now on")
                + (scripts == SourceInfo.Scripts.OBEY_FENCE ? "" : ". A script could still write there");
    }

    /// @param canAsk whether the control connection to the source is open and idle
    public Step next(Progress held, boolean canAsk, long nowNanos) {
        if (held.position().isPresent()) {
            lastHeld = held.position();
        }
        if (stage == Stage.HOLDING && nowNanos - heldSinceNanos > HOLD_NANOS) {
            fail("the set did not catch up within a second of pausing the source's writes");
        }
        SourcePosition wanted = target;
        if (wanted != null && isReached(wanted, held)) {
            target = null;
            if (stage == Stage.FENCING || !fences) {
                return new Step.Open();
            }
            advance(nowNanos);
        } else if (wanted != null && nowNanos - targetSinceNanos > catchUpTimeoutNanos()) {
            note = offsetAtTarget == Long.MAX_VALUE
                    ? "the set is behind the source"
                    : "too few of the set's nodes keep up with its master";
            askAgain(nowNanos + RETRY_NANOS);
        }
        boolean isDue = target == null && !isAsking && canAsk && nowNanos - notBeforeNanos >= 0;
        return isDue ? ask(held) : new Step.Wait();
    }

    private boolean isReached(SourcePosition wanted, Progress held) {
        if (held.position().filter(position -> position.includes(wanted)).isPresent()) {
            offsetAtTarget = Math.min(offsetAtTarget, held.offset());
        }
        return held.committedOffset() >= offsetAtTarget;
    }

    private long catchUpTimeoutNanos() {
        return stage == Stage.WAITING ? REHEARSAL_NANOS : HOLD_NANOS;
    }

    private void advance(long nowNanos) {
        if (stage == Stage.HOLDING) {
            beginFencing();
        } else if (nowNanos - targetSinceNanos <= REHEARSAL_NANOS) {
            stage = Stage.HOLDING;
            note = "replicating the source's last writes";
            heldSinceNanos = nowNanos;
        }
    }

    private void beginFencing() {
        stage = Stage.FENCING;
        note = "the source has not confirmed that it rejects writes";
    }

    /// Whether the source's replication stream has diverged from ours, so that catching up is impossible. Blocking
    /// the source's writes would then leave neither side writable.
    private boolean hasDiverged() {
        return lastHeld.flatMap(position -> lastInfo.filter(info -> !info.continues(position)))
                .isPresent();
    }

    private Step ask(Progress held) {
        if (stage == Stage.FENCING && hasDiverged()) {
            note = "the source's replication stream has diverged, so the set can't catch up and will"
                    + " not block its writes again. Remove the cut-over annotation and check whether "
                    + "the source accepts writes";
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

    /// Handles a reply from the source. It is safe to pass replies to requests that this cut-over did not send.
    ///
    /// @param refusal the first error reply to the commands; empty if there was none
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
            retryOrFail("can't block writes on the source: " + refusal.get(), nowNanos);
            return;
        }
        boolean isSurvey = fences && stage == Stage.WAITING;
        mayBeFenced |= isFencing || (isSurvey && info.isClosed());
        scripts = isSurvey ? info.scripts() : scripts;
        if (!info.isMaster()) {
            retryOrFail("the source is a replica, and writes would continue on its master", nowNanos);
        } else if (scripts == SourceInfo.Scripts.PASS_FENCE) {
            retryOrFail(
                    "the source has scripts, whose writes can't be blocked before Redis 7.0. Stop the"
                            + " clients that use them and run SCRIPT FLUSH, or stop all writers and cut over "
                            + "unfenced",
                    nowNanos);
        } else if (isSurvey && mayBeFenced) {
            wasFoundClosed = true;
            heldSinceNanos = nowNanos;
            beginFencing();
        } else if (isFencing && isOfSet && !info.hasYielded()) {
            note = "waiting for a quorum of the source's nodes to confirm that writes are blocked";
            askAgain(nowNanos + (nowNanos - heldSinceNanos > HOLD_NANOS ? RETRY_NANOS : POLL_NANOS));
        } else if (isFencing && !isOfSet && rewrite == Rewrite.NOT_YET) {
            rewrite = Rewrite.DUE;
        } else {
            target = info.end();
            targetSinceNanos = nowNanos;
            offsetAtTarget = Long.MAX_VALUE;
        }
    }

    /// Handles the loss of the connection to the source. Commands in flight may have been executed.
    public void lost(String why, long nowNanos) {
        mayBeFenced |= stage == Stage.FENCING && isAsking;
        isAsking = false;
        // The next connection may reach a different process, so repeat the CONFIG REWRITE.
        rewrite = Rewrite.NOT_YET;
        switch (stage) {
            case WAITING -> {
                note = why;
                askAgain(nowNanos);
            }
            case HOLDING, FENCING -> retryOrFail(why, nowNanos);
            case FAILED -> {}
        }
    }

    private void retryOrFail(String why, long nowNanos) {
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

    /// Returns the cleanup commands to send to the source after the attempt. Later calls return none.
    public List<List<String>> cleanupCommands() {
        List<List<String>> words = mayBePaused ? List.of(UNPAUSE) : List.of();
        mayBePaused = false;
        return words;
    }

    /// Nanoseconds until [#next] may return a request without any new event; negative if overdue.
    public long untilRequestNanos(long nowNanos) {
        return notBeforeNanos - nowNanos;
    }
}
