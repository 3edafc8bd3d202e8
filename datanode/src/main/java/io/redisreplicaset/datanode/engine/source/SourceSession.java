package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.SourceQuery;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.source.Closure;
import io.redisreplicaset.datanode.source.Cutover;
import io.redisreplicaset.datanode.source.ImportIdentity;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.SourceChain;
import io.redisreplicaset.datanode.source.SourceInfo;
import io.redisreplicaset.datanode.source.SourceLag;
import io.redisreplicaset.datanode.source.Successor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Manages the connections to the external Redis server being imported, and the final switch of writes from that server
/// to this replica set. A session ends when the master's epoch or the credentials change.
final class SourceSession implements SourceControlConnection.Listener {
    private static final long POLL_PERIOD_NANOS = 1_000_000_000;

    private final Environment env;
    private final WritePath writePath;
    private final SourcePorts ports;
    private final SourcePorts.Member member;
    private final SourceAccess access;
    private final HandoverJournal journal;
    private final SourceSink sink;
    private final UpstreamFollower follower;
    private final SourceControlConnection control;
    private final SourceLag lag;
    private final SourceDialect dialect = new SourceDialect(AllCommands.table());
    private final SourceWatch watch = new SourceWatch();
    private final Deque<List<String>> cleanupCommands = new ArrayDeque<>();
    private Optional<SourceInfo> info = Optional.empty();
    private Optional<Cutover> cutover = Optional.empty();
    private String controlError = "";
    private long askedAtNanos;
    private boolean isLeaving;
    private boolean isOver;

    SourceSession(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            WritePath writePath,
            Reservations reservations,
            ClientRegistry clients,
            SourcePorts ports,
            SourcePorts.Member member,
            SourceAccess access,
            UpstreamConnection.Connector connector) {
        this.env = env;
        this.writePath = writePath;
        this.ports = ports;
        this.member = member;
        this.access = access;
        this.journal = new HandoverJournal(env, dataset.runtimeState().handover(), member);
        this.sink = new SourceSink(
                env.log(), dataset, writePath.stream(), ports, member, journal, access, dialect, () -> info);
        this.follower = new UpstreamFollower(
                env,
                stats,
                dataset.keyspace(),
                reservations,
                clients,
                ports.applier(),
                member.history(),
                connector,
                sink);

        this.control = new SourceControlConnection(env.clock(), access, connector, this);
        this.lag = new SourceLag(env.clock().nanos());
        ports.publishLink().accept(Optional.of(follower));
    }

    /// Whether the session is closed.
    boolean isOver() {
        return isOver;
    }

    /// Stops replicating from the external Redis server. If that server is reachable, it is still sent any pending
    /// commands that clean up after the import.
    void leave() {
        isLeaving = true;
        ports.publishLink().accept(Optional.empty());
        follower.unfollow();
        cancelCutover();
    }

    /// Closes both connections at once, without sending pending commands.
    void close() {
        leave();
        control.close();
        isOver = true;
    }

    // ---- Driving the connections to the external server from the event loop

    void tick(long nowNanos) {
        if (!isLeaving && sink.isCurrent()) {
            follower.tick(nowNanos);
        }
    }

    void endOfIteration(long nowNanos) {
        if (!sink.isCurrent()) {
            leave();
        }
        if (!isLeaving) {
            resyncIfInDoubt();
            follow(nowNanos);
            member.side().position().ifPresent(lag::recordAppliedPosition);
            cutover.filter(attempt -> !awaitsSave(attempt) && !dialect.hasDoubt())
                    .ifPresent(attempt -> step(attempt, nowNanos));
        }
        sendControlCommands(nowNanos);
    }

    /// Replaces the data if a command that was applied may have meant something else on the source. Nothing may be
    /// added to the stream during a switchover's pause.
    private void resyncIfInDoubt() {
        if (!member.side().isPaused()) {
            dialect.takeDoubt().ifPresent(why -> {
                env.log().warning("The source " + access + " needs another full sync, because " + why);
                follower.unfollow();
                if (member.side().isRelaying()) {
                    sink.failed(false);
                }
            });
        }
    }

    private void follow(long nowNanos) {
        if (sink.refusal().isEmpty() && !follower.isFollowing()) {
            follower.follow(access.host(), access.port());
        } else if (sink.refusal().isPresent() && follower.isFollowing()) {
            follower.unfollow();
            // Discard the external server's cached INFO, because that server may have restarted since.
            info = Optional.empty();
        }
        follower.endOfIteration(nowNanos);
    }

    private void sendControlCommands(long nowNanos) {
        if (control.isIdle() && !cleanupCommands.isEmpty()) {
            ask(List.of(cleanupCommands.removeFirst()), nowNanos);
        } else if (isLeaving && (control.isIdle() || !controlError.isEmpty())) {
            close();
            return;
        } else if (control.isIdle() && isPollDue(nowNanos)) {
            ask(watch.poll(), nowNanos);
        }
        control.maintain(nowNanos);
    }

    private boolean isPollDue(long nowNanos) {
        return dialect.isAwaited() || (!isIn(Cutover.Stage.HOLDING) && nowNanos - askedAtNanos >= POLL_PERIOD_NANOS);
    }

    private boolean isIn(Cutover.Stage stage) {
        return cutover.filter(attempt -> attempt.stage() == stage).isPresent();
    }

    private void ask(List<List<String>> commands, long nowNanos) {
        askedAtNanos = nowNanos;
        control.request(commands);
    }

    long nanosUntilNextRun(long nowNanos) {
        long untilNextRequest = cutover.map(attempt -> attempt.untilRequestNanos(nowNanos))
                .filter(nanos -> nanos > 0)
                .orElse(Long.MAX_VALUE);
        return Math.min(untilNextRequest, follower.nanosUntilNextRun(nowNanos));
    }

    @Override
    public SourceQuery nextQuery() {
        return dialect.nextQuery();
    }

    @Override
    public void onIdentity(SourceQuery asked, SourceServer server, SourceInfo reported) {
        dialect.answered(
                asked, server, reported.end().id(), member.side().position().map(SourcePosition::id));
    }

    @Override
    public void onReply(Optional<String> refusal, SourceInfo reported) {
        long nowNanos = env.clock().nanos();
        refusal.ifPresent(error -> env.log().notice("The source " + access + " answers " + error));
        controlError = "";
        info = Optional.of(reported);
        watch.answered(reported, isIn(Cutover.Stage.FENCING));
        lag.recordSourcePosition(reported.end(), nowNanos);
        boolean isBack = !follower.isFollowing()
                && sink.refusal().filter(SourceSink.Refusal::isDiverged).isPresent()
                && member.side().position().filter(reported::includes).isPresent();
        if (isBack) {
            sink.forgetRefusal();
        }
        cutover.ifPresent(attempt -> attempt.answered(refusal, reported, nowNanos));
    }

    @Override
    public void lost(String why) {
        controlError = why;
        watch.lost();
        dialect.lost();
        info = Optional.empty();
        cutover.ifPresent(attempt -> attempt.lost(why, env.clock().nanos()));
    }

    // ---- Cutting over: moving writes from the external server to this set

    /// Starts moving writes from the external Redis server to this replica set. If `fences` is true, that server is
    /// closed for writes. A repeated call does nothing, but one with another `fences` value starts over.
    void cutOver(boolean fences) {
        if (cutover.filter(attempt -> attempt.fences() == fences).isEmpty()) {
            cancelCutover();
            cutover = Optional.of(new Cutover(
                    fences, this::identity, env.latency(), env.clock().nanos()));
        }
    }

    private ImportIdentity identity() {
        return journal.identity(access, watch.isOwnUnnamedYield());
    }

    void cancelCutover() {
        cutover.ifPresent(attempt -> cleanupCommands.addAll(attempt.cleanupCommands()));
        cutover = Optional.empty();
    }

    /// The source may be given up after a cut-over, so none begins before its data is on disk here. One that already
    /// holds the source's writes continues.
    private boolean awaitsSave(Cutover attempt) {
        return attempt.stage() == Cutover.Stage.WAITING && member.awaitsSave();
    }

    private void step(Cutover attempt, long nowNanos) {
        SourceSide side = member.side();
        Optional<SourcePosition> position = side.position().filter(_ -> isStreaming());
        var held = new Cutover.Progress(
                position, writePath.stream().offset(), side.committedOffset(), side.quorumShortfall(nowNanos));
        switch (attempt.next(held, control.isIdle() && cleanupCommands.isEmpty(), nowNanos)) {
            case Cutover.Step.Wait() -> {}
            case Cutover.Step.Ask(List<List<String>> commands) -> ask(commands, nowNanos);
            case Cutover.Step.Open() -> {
                cleanupCommands.addAll(attempt.cleanupCommands());
                leave();
                String outcome = attempt.outcome(env.clock().nanos());
                journal.takeOver(kindOf(attempt), access, outcome, this::ownPosition);
                env.log().notice("Cut over from " + access + ": " + outcome);
            }
        }
        if (attempt.stage() == Cutover.Stage.FAILED) {
            cleanupCommands.addAll(attempt.cleanupCommands());
        }
    }

    private SourcePosition ownPosition() {
        return new SourcePosition(
                ports.lineage().history().id(), writePath.stream().offset());
    }

    // ---- Reporting the status of the link and the cut-over

    private boolean isStreaming() {
        return follower.link().isConnected();
    }

    String cutoverStage() {
        return cutover.map(attempt -> attempt.stage().name().toLowerCase(Locale.ROOT))
                .orElse("none");
    }

    String cutoverKind() {
        return cutover.map(SourceSession::kindOf).orElse("");
    }

    private static String kindOf(Cutover attempt) {
        return attempt.fences() ? "safe" : "unfenced";
    }

    /// The source's address, while its replication stream arrives.
    Optional<String> streamingFrom() {
        return Optional.of(access.address()).filter(_ -> isStreaming());
    }

    SourceReport.Seen seen() {
        Closure closure = watch.closure();
        ImportIdentity identity = identity();
        return new SourceReport.Seen(
                whoseClosure(closure, identity),
                closure instanceof Closure.Yielded(Successor successor) ? successor.name() : "",
                watch.keys(),
                Optional.of(identity.fenceValue()),
                chain(),
                warning());
    }

    /// A quick full sync may end between two polls of the operator, so its reason is shown for as long as the link
    /// remembers the failure.
    private String warning() {
        Stream<String> failure = Stream.of(follower.link().failure())
                .filter(what -> !what.isEmpty() && isStreaming())
                .map(what -> "the last full sync was needed because " + ofMaster(what));
        return Stream.concat(failure, dialect.settingMismatches().stream()).collect(Collectors.joining("; "));
    }

    private static String ofMaster(String failure) {
        return "the master " + failure.replace("its master", "the source");
    }

    private String whoseClosure(Closure closure, ImportIdentity identity) {
        if (!closure.isClosed()) {
            return watch.followsClosed() ? "other" : "";
        }
        return !isIn(Cutover.Stage.FENCING) && identity.isForeign(closure) ? "other" : "own";
    }

    private SourceChain chain() {
        return info.map(SourceInfo::chain).orElse(SourceChain.EMPTY);
    }

    /// Status text for the move of writes from the external Redis server to this replica set: what it is waiting
    /// for, or why it failed.
    String cutoverNote() {
        return cutover.map(attempt -> awaitsSave(attempt) ? "the imported data is not on disk yet" : attempt.note())
                .orElse("");
    }

    SourceReport.Link link(long nowNanos) {
        if (isLeaving) {
            return SourceReport.Link.NONE;
        }
        LinkReport link = LinkReport.of(follower, nowNanos);
        // The external server seems to lack writes that were already imported. Report that only after a fresh INFO from
        // it, which may show that it has them after all.
        boolean isDiverged =
                sink.refusal().filter(SourceSink.Refusal::isDiverged).isPresent()
                        && !follower.isFollowing()
                        && info.isPresent();
        String state = isDiverged ? "diverged" : follower.isFollowing() ? link.status() : "down";
        long lagMillis = lag.millis(isStreaming() && controlError.isEmpty(), nowNanos);
        String error = error(link);
        boolean isCircle = error.isEmpty() && chain().includes(ownPosition().id());
        return new SourceReport.Link(state, isCircle ? SourceChain.CIRCLE : error, lag.bytes(), lagMillis);
    }

    private String error(LinkReport link) {
        if (!controlError.isEmpty() || link.isSynced()) {
            return controlError;
        }
        if (sink.refusal().isPresent()) {
            return sink.refusal().get().why();
        }
        if (!link.failure().isEmpty()) {
            return ofMaster(link.failure());
        }
        return link.status().equals("sync") ? "" : sink.warning();
    }
}
