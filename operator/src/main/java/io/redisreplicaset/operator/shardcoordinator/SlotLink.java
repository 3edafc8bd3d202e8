package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/// Keeps the routing map of one data node process current, and caches its latest report. At most one exchange is in
/// flight, and nothing is queued: a later reconcile asks again. Thread-safe, and never blocks.
final class SlotLink implements AutoCloseable {
    static final Duration RETRY = Duration.ofMillis(500);
    private static final List<String> REPORT = List.of("REPORT");

    /// The result of the last exchange.
    ///
    /// @param mapId the routing map that the data node has; empty if it has none, or if that is unknown
    record Reply(
            String mapId,
            Optional<ShardReport> report,
            SlotRanges served,
            OptionalLong crossSlotRequests,
            Optional<String> failure) {
        static final Reply NONE = missing(Optional.empty());

        private static Reply missing(Optional<String> failure) {
            return new Reply("", Optional.empty(), new SlotRanges(List.of()), OptionalLong.empty(), failure);
        }

        /// The parts whose change triggers a reconcile. Counters change constantly, so they wait for the next one.
        private List<Object> stablePart() {
            return List.of(
                    mapId,
                    served,
                    failure,
                    report.map(known -> List.<Object>of(
                            known.epoch(),
                            known.record(),
                            known.isSettled(),
                            known.isSaved(),
                            known.isSoleMaster(),
                            known.isIdle(),
                            known.sizes(),
                            known.outgoing().map(ShardReport.Outgoing::migration),
                            known.running())));
        }
    }

    private final SlotChannel channel;
    private final Executor executor;
    private final InstantSource clock;
    private final Runnable wake;

    private Reply reply = Reply.NONE;
    private List<String> lastCommand = REPORT;
    private Instant retryAt = Instant.MIN;
    private long committedEpoch;
    private boolean needsPoll = true;
    private boolean wasPolled;
    private boolean isInFlight;
    private boolean hasSentChange;
    private boolean isFirstChange;
    private boolean hasDeferredWork;

    SlotLink(SlotChannel channel, Executor executor, InstantSource clock, Runnable wake) {
        this.channel = channel;
        this.executor = executor;
        this.clock = clock;
        this.wake = wake;
    }

    synchronized Reply reply() {
        return reply;
    }

    /// Whether the first exchange has ended, successfully or not.
    synchronized boolean wasPolled() {
        return wasPolled;
    }

    /// Requests a poll when a new master has committed its marker, because only then does it report a record.
    synchronized void observe(NodeStatus status) {
        needsPoll |= committedEpoch != status.writes().committedEpoch();
        committedEpoch = status.writes().committedEpoch();
    }

    synchronized void requestPoll() {
        needsPoll = true;
    }

    /// Whether the first map or command is in flight. A data node that answers polls may still reject it.
    synchronized boolean awaitsFirstChange() {
        return isInFlight && isFirstChange;
    }

    /// Starts an exchange if the data node needs the map, the command or a poll. The same command is repeated only
    /// in place of a poll, so one that has no effect cannot cause a busy loop.
    synchronized void send(Optional<ShardMapBuilder.Encoded> map, Optional<List<String>> command) {
        Optional<String> mapText =
                map.filter(wanted -> !wanted.id().equals(reply.mapId)).map(ShardMapBuilder.Encoded::text);
        boolean hasNewCommand = command.isPresent() && !command.get().equals(lastCommand);
        if (!(needsPoll || hasNewCommand || mapText.isPresent())
                || clock.instant().isBefore(retryAt)) {
            return;
        }
        hasDeferredWork = isInFlight;
        if (!isInFlight) {
            isInFlight = true;
            boolean isChange = mapText.isPresent() || command.isPresent();
            isFirstChange = isChange && !hasSentChange;
            hasSentChange |= isChange;
            needsPoll = false;
            lastCommand = command.orElse(REPORT);
            executor.execute(() -> {
                if (store(exchange(mapText, command))) {
                    wake.run();
                }
            });
        }
    }

    private Reply exchange(Optional<String> mapText, Optional<List<String>> command) {
        try {
            // The map goes first, because the source of a migration finds its target there.
            Map<String, String> fields = mapText.isPresent() ? channel.pushMap(mapText.get()) : Map.of();
            if (command.isPresent() || mapText.isEmpty()) {
                fields = channel.call(command.orElse(REPORT));
            }
            return new Reply(
                    fields.getOrDefault("map", ""),
                    ShardReport.parse(fields),
                    ShardReport.served(fields),
                    OptionalLong.of(ShardReport.crossSlotRequests(fields)),
                    Optional.empty());
        } catch (IOException | RuntimeException failed) {
            return Reply.missing(Optional.of("%.1000s".formatted(PlainReason.of(failed))));
        }
    }

    /// Returns whether the reply calls for a reconcile.
    private synchronized boolean store(Reply next) {
        boolean isNews = !wasPolled || !next.stablePart().equals(reply.stablePart());
        reply = next;
        wasPolled = true;
        isInFlight = false;
        if (next.failure.isPresent()) {
            needsPoll = true;
            retryAt = clock.instant().plus(RETRY);
        }
        return isNews || hasDeferredWork;
    }

    @Override
    public void close() {
        channel.close();
    }
}
