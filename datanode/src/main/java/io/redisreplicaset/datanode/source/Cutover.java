package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the last step of an import: moving writes from the external Redis server (the source) to this replica set. Each
/// stage sends commands to the source, followed by INFO to get its replication offset. It then waits until a write
/// quorum of this replica set has reached that offset.
///
/// ```
///   WAITING ──── caught up ───► HOLDING ─── caught up ───► FENCING ─── caught up ───► writes open here
///   no change    in 100 ms      CLIENT PAUSE    in 1 s     the source rejects         CLIENT UNPAUSE
///      │                           │                       writes permanently
///      └── no master ──► FAILED ◄──┴── too slow, link lost ── │ blocking writes fails
/// ```
/// Only FENCING guarantees that no write is lost, because it blocks writes and then reads the offset on the same
/// connection. CLIENT PAUSE may expire, be lifted by another client, or be rejected. It only makes the source's clients
/// wait instead of fail while aborting is still possible.
///
/// **The source's writes are never unblocked.** A new master may have replaced this node unnoticed, and may already
/// accept writes. So FENCING begins only while both sides can commit, it only moves forward, and any later master can
/// repeat it. If this import has already blocked the writes, the earlier stages are skipped, since aborting would leave
/// neither side writable. If another one has, the cut-over fails in any stage: see [ImportIdentity].
///
/// **Writes are blocked with `min-replicas-to-write`, not `REPLICAOF`.** The source keeps its data and stays a master,
/// so it can still send its remaining writes if the link or this node fails midway.
public final class Cutover {
    static final long REHEARSAL_NANOS = 100_000_000;
    static final long HOLD_NANOS = 1_000_000_000;
    static final long RETRY_NANOS = 250_000_000;

    /// How long either side may lack its quorum before the cut-over fails. A pod's start usually takes less.
    static final long MAX_OBSTRUCTED_NANOS = 60_000_000_000L;

    /// At the end of an import from another replica set, that replica set must block its writes. It is polled this
    /// often until a quorum of its nodes has confirmed the block.
    private static final long POLL_NANOS = 1_000_000;

    static final List<String> UNPAUSE = List.of("CLIENT", "UNPAUSE");

    /// Sent to the external Redis server being imported, so that its writes stay blocked after a restart. This
    /// works only if its config file is writable.
    static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

    /// Sent with the fence, because a lag of 0 would disable `min-replicas-to-write`.
    private static final List<String> ENABLE_FENCE = List.of("CONFIG", "SET", "min-replicas-max-lag", "10");

    /// The progress of CONFIG REWRITE on the external Redis server being imported, which keeps its writes blocked
    /// after a restart.
    ///
    /// It must run before this replica set accepts writes. The import counts as finished from then on, so nothing
    /// would retry it after a failover.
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

    /// How far this replica set has replicated the external Redis server being imported.
    ///
    /// @param position the position reached in the external server's replication stream; empty while not
    ///     replicating
    /// @param offset the same point, as this replica set's own replication offset
    /// @param committedOffset this replica set's own offset that a write quorum has reached
    /// @param obstacle why this replica set could commit nothing more
    public record Progress(
            Optional<SourcePosition> position, long offset, long committedOffset, Optional<String> obstacle) {}

    public sealed interface Step {
        record Wait() implements Step {}

        /// Tells the caller to send these commands, followed by INFO, to the external Redis server being
        /// imported. The caller reports the result with [#answered] or [#lost].
        record Ask(List<List<String>> commands) implements Step {}

        /// Tells the caller that the import is complete. It must start accepting writes, then send
        /// [#cleanupCommands] to the external Redis server.
        record Open() implements Step {}
    }

    private final long rehearsalNanos;
    private final long holdNanos;
    private final boolean fences;
    private final Supplier<ImportIdentity> identity;
    private Stage stage = Stage.WAITING;
    private String note = "the link to the source is not up";
    private boolean isAsking;
    private boolean mayReadFence;
    private boolean mayBeFenced;
    private boolean wasFoundClosed;
    private boolean mayBePaused;
    private SourceInfo.Scripts scripts = SourceInfo.Scripts.OBEY_FENCE;
    private Rewrite rewrite = Rewrite.NOT_YET;
    private Optional<String> rewriteRefusal = Optional.empty();
    private Optional<Long> overwrittenFence = Optional.empty();
    private Optional<Long> obstructedSinceNanos = Optional.empty();
    private long notBeforeNanos;
    private long heldSinceNanos;
    private Optional<SourceInfo> lastInfo = Optional.empty();
    private Optional<SourcePosition> lastHeld = Optional.empty();
    private @Nullable SourcePosition target;
    private long targetSinceNanos;
    private long offsetAtTarget = Long.MAX_VALUE;

    /// @param fences whether to block writes on the external Redis server being imported; false if the user
    ///     guarantees that they have already stopped
    /// @param identity final only once the first full sync is loaded, which may be after the cut-over is requested
    public Cutover(boolean fences, Supplier<ImportIdentity> identity, LatencyAllowance latency, long nowNanos) {
        // Both wait for a commit. The hold also covers a round trip to the source.
        this.rehearsalNanos = latency.extendNanos(REHEARSAL_NANOS, 1);
        this.holdNanos = latency.extendNanos(HOLD_NANOS, 2);
        this.fences = fences;
        this.identity = identity;
        this.notBeforeNanos = nowNanos;
    }

    public boolean fences() {
        return fences;
    }

    public Stage stage() {
        return stage;
    }

    /// A status message about moving writes from the external Redis server to this replica set: what the move is
    /// waiting for, or why it failed.
    public String note() {
        return note;
    }

    /// Tells the user how the import from the external Redis server ended, such as how long writes were paused.
    /// Called when this replica set starts accepting writes.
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

    /// Returns the next step in moving writes from the external Redis server to this replica set.
    ///
    /// @param canAsk whether the command connection to that server is open and idle
    public Step next(Progress held, boolean canAsk, long nowNanos) {
        if (held.position().isPresent()) {
            lastHeld = held.position();
        }
        if (stage == Stage.HOLDING && nowNanos - heldSinceNanos > holdNanos) {
            fail("the set did not catch up within " + holdNanos / 1_000_000 + " ms of pausing the source's writes");
        }
        if (fences && target != null && stage != Stage.FENCING) {
            requireQuorums(held, nowNanos);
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

    /// Holds the cut-over back while either side could not commit its part. An idle set has committed everything even
    /// without its replicas, so catching up does not prove that.
    private void requireQuorums(Progress held, long nowNanos) {
        Optional<String> obstacle = lastInfo.flatMap(SourceInfo::yieldObstacle)
                .map(why -> "the source could not commit its yield, because " + why + ". Restore its data nodes, or"
                        + " stop its writers and cut over unfenced")
                .or(() -> held.obstacle()
                        .map(why -> "the set could not commit the cut-over, because " + why + ". Restore its data"
                                + " nodes"));
        long sinceNanos = obstructedSinceNanos.orElse(nowNanos);
        obstructedSinceNanos = obstacle.map(_ -> sinceNanos);
        if (obstacle.isEmpty()) {
            return;
        }
        if (stage == Stage.HOLDING || nowNanos - sinceNanos >= MAX_OBSTRUCTED_NANOS) {
            fail(obstacle.get());
        } else {
            note = obstacle.get();
            askAgain(nowNanos + RETRY_NANOS);
        }
    }

    private boolean isReached(SourcePosition wanted, Progress held) {
        if (held.position().filter(position -> position.includes(wanted)).isPresent()) {
            offsetAtTarget = Math.min(offsetAtTarget, held.offset());
        }
        return held.committedOffset() >= offsetAtTarget;
    }

    private long catchUpTimeoutNanos() {
        return stage == Stage.WAITING ? rehearsalNanos : holdNanos;
    }

    private void advance(long nowNanos) {
        if (stage == Stage.HOLDING) {
            beginFencing();
        } else if (nowNanos - targetSinceNanos <= rehearsalNanos) {
            stage = Stage.HOLDING;
            note = "replicating the source's last writes";
            heldSinceNanos = nowNanos;
        }
    }

    private void beginFencing() {
        stage = Stage.FENCING;
        note = "the source has not confirmed that it rejects writes";
    }

    /// Whether the external Redis server being imported now has a different replication history from ours. We could
    /// then never catch up, so blocking its writes would leave neither side writable.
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
            case HOLDING -> new Step.Ask(List.of(pause()));
            case FENCING -> new Step.Ask(rewrite == Rewrite.DUE ? List.of(REWRITE) : fence());
            case FAILED -> new Step.Wait();
        };
        isAsking = step instanceof Step.Ask;
        mayBePaused |= stage == Stage.HOLDING;
        return step;
    }

    /// The pause expires by itself, in case this data node dies.
    private List<String> pause() {
        return List.of("CLIENT", "PAUSE", Long.toString(2 * holdNanos / 1_000_000), "WRITE");
    }

    private List<List<String>> fence() {
        SourceInfo source = lastInfo.orElseThrow();
        if (source.isSet()) {
            return List.of(identity.get().yieldCommand(source));
        }
        // Redis has no compare-and-set. It runs one pipeline without a break, so CONFIG GET shows what is overwritten.
        List<String> close = setFence(identity.get().fenceValue());
        return mayReadFence ? List.of(SourceInfo.GET_FENCE, ENABLE_FENCE, close) : List.of(ENABLE_FENCE, close);
    }

    /// Makes a Redis server reject writes, by demanding impossibly many replicas.
    private static List<String> setFence(long value) {
        return List.of("CONFIG", "SET", SourceInfo.FENCE_SETTING, Long.toString(value));
    }

    /// Handles a reply from the external Redis server being imported. It is safe to pass replies that this object
    /// did not ask for.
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
        if (isClosedByAnother(refusal, info)) {
            overwrittenFence = Optional.of(
                            info.closure() instanceof Closure.Fenced(long value) ? value : Closure.UNNAMED_FENCE)
                    .filter(_ -> isFencing && !info.isSet());
            fail(identity.get().refusal(info));
            return;
        }
        if (rewrite == Rewrite.DUE) {
            rewrite = Rewrite.ANSWERED;
            rewriteRefusal = refusal;
        } else if (isFencing && refusal.isPresent()) {
            retryOrFail("can't block writes on the source: " + refusal.get(), nowNanos);
            return;
        }
        boolean isSurvey = fences && stage == Stage.WAITING;
        mayBeFenced |= isFencing || (isSurvey && info.closure().isClosed());
        mayReadFence |= isSurvey && refusal.isEmpty();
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
        } else if (isFencing && info.isSet() && !info.hasYielded()) {
            note = "waiting for a quorum of the source's nodes to confirm that writes are blocked"
                    + info.yieldObstacle()
                            .map(why -> ", but " + why + ". Restore its data nodes, or force the cut-over")
                            .orElse("");
            askAgain(nowNanos + (nowNanos - heldSinceNanos > holdNanos ? RETRY_NANOS : POLL_NANOS));
        } else if (isFencing && !info.isSet() && rewrite == Rewrite.NOT_YET) {
            rewrite = Rewrite.DUE;
        } else {
            target = info.end();
            targetSinceNanos = nowNanos;
            offsetAtTarget = Long.MAX_VALUE;
        }
    }

    /// A set of an older release names no successor, so its yield counts as ours unless it refuses our YIELD.
    private boolean isClosedByAnother(Optional<String> refusal, SourceInfo info) {
        if (stage == Stage.FENCING && info.isSet() && info.closure() instanceof Closure.Unnamed) {
            return refusal.filter(error -> error.startsWith("YIELDED ")).isPresent();
        }
        return identity.get().isForeign(info.closure());
    }

    /// Handles a lost connection to the external Redis server being imported. Unanswered commands may or may not
    /// have run there.
    public void lost(String why, long nowNanos) {
        mayBeFenced |= stage == Stage.FENCING && isAsking;
        isAsking = false;
        // The external Redis server may have restarted or been replaced by the time we reconnect, so send CONFIG
        // REWRITE again.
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

    /// Returns the commands that undo this attempt's side effects on the source: its pause, and its overwriting of
    /// another set's fence. Each command is returned only once.
    public List<List<String>> cleanupCommands() {
        List<List<String>> words = new ArrayList<>();
        overwrittenFence.ifPresent(value -> words.add(setFence(value)));
        if (mayBePaused) {
            words.add(UNPAUSE);
        }
        overwrittenFence = Optional.empty();
        mayBePaused = false;
        return words;
    }

    /// Nanoseconds until [#next] may send the next request to the external Redis server being imported; negative if
    /// overdue.
    public long untilRequestNanos(long nowNanos) {
        return notBeforeNanos - nowNanos;
    }
}
