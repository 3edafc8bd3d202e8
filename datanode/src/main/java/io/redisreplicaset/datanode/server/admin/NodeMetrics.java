package io.redisreplicaset.datanode.server.admin;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redisreplicaset.datanode.cpu.CpuReport;
import io.redisreplicaset.datanode.engine.member.Activity;
import io.redisreplicaset.datanode.engine.member.ShardControl;
import io.redisreplicaset.datanode.engine.port.Certificates;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The node's metrics in Prometheus text format, prefixed `rrs_node_`. Values come from the main thread's latest
/// [NodeView] and from the current [Activity].
final class NodeMetrics {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Supplier<NodeView> view;

    @SuppressWarnings("resource") // the GC metrics are never closed, since they run until the process exits
    NodeMetrics(Supplier<NodeView> view, Supplier<Activity> activity) {
        this.view = view;
        describeService(new Group<>(NodeView::service));
        describeMember(new Group<>(NodeView::member));
        describeKeys(new Group<>(NodeView::keys));
        describeMemory(new Group<>(NodeView::memory));
        describeTraffic(new Group<>(NodeView::traffic));
        describeReplication(new Group<>(NodeView::replication));
        describeBacklog(new Group<>(now -> now.replication().backlog()));
        describeSource(new Group<>(NodeView::source));
        describeShard(new Group<>(NodeView::shard));
        describeActivity(new Group<>(_ -> activity.get()));
        describeDelays(new Group<>(NodeView::delays));
        describeCpu(new Group<>(NodeView::cpu));
        new Group<>(NodeView::certificates)
                .gauge(
                        "rrs.node.tls.certificate.expiry.timestamp.seconds",
                        "Expiry of the active TLS certificate, in Unix time; 0 without TLS.",
                        Certificates::expiryUnixSeconds);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmGcMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    String scrape() {
        return registry.scrape();
    }

    /// Registers Prometheus gauges and counters for one part of the node's status, such as memory or replication.
    private final class Group<T> {
        private final Function<NodeView, T> group;

        Group(Function<NodeView, T> group) {
            this.group = group;
        }

        void gauge(String name, String help, ToDoubleFunction<T> value) {
            Gauge.builder(name, () -> value.applyAsDouble(group.apply(view.get())))
                    .description(help)
                    .register(registry);
        }

        void counter(String name, String help, ToDoubleFunction<T> value, String... labelsAndValues) {
            FunctionCounter.builder(name, view, from -> value.applyAsDouble(group.apply(from.get())))
                    .tags(labelsAndValues)
                    .description(help)
                    .register(registry);
        }
    }

    private static void describeService(Group<NodeView.Service> service) {
        service.gauge("rrs.node.ready", "1 if the data node is ready for clients.", now -> oneIf(now.isReady()));
        service.gauge("rrs.node.master", "1 on a master.", now -> oneIf(now.isMaster()));
        service.gauge(
                "rrs.node.writes.open",
                "1 if the data node accepts writes from clients.",
                now -> oneIf(now.writesAreOpen()));
        service.gauge("rrs.node.loading", "1 while the data set is loading.", now -> oneIf(now.isLoading()));
    }

    private static void describeMember(Group<NodeView.Member> member) {
        member.gauge(
                "rrs.node.epoch",
                "Election epoch in which the data node is master or replica.",
                NodeView.Member::epoch);
        member.gauge(
                "rrs.node.promised.epoch", "Highest epoch that the node has promised.", NodeView.Member::promisedEpoch);
        member.gauge(
                "rrs.node.intact",
                "1 if the data node provably holds every write that it has acknowledged.",
                now -> oneIf(now.isIntact()));
    }

    private static void describeKeys(Group<NodeView.Keys> keys) {
        keys.gauge("rrs.node.keys", "Keys in all databases.", NodeView.Keys::present);
        keys.counter("rrs.node.expired.keys", "Keys expired.", NodeView.Keys::expired);
        keys.counter("rrs.node.keyspace.hits", "Lookups that found a key.", NodeView.Keys::hits);
        keys.counter("rrs.node.keyspace.misses", "Lookups that found no key.", NodeView.Keys::misses);
    }

    private static void describeMemory(Group<NodeView.Memory> memory) {
        memory.gauge(
                "rrs.node.memory.used.bytes",
                "Memory usage that counts towards maxmemory.",
                NodeView.Memory::usedBytes);
        memory.gauge("rrs.node.memory.max.bytes", "The effective maxmemory.", NodeView.Memory::maxBytes);
        memory.gauge(
                "rrs.node.memory.evicts", "1 if maxmemory-policy allows evicting any key.", now -> oneIf(now.evicts()));
        memory.counter("rrs.node.evicted.keys", "Keys evicted to free memory.", NodeView.Memory::evictedKeys);
        memory.counter("rrs.node.evicted.clients", "Clients closed to free memory.", NodeView.Memory::evictedClients);
        memory.gauge(
                "rrs.node.memory.sockets.bytes",
                "Kernel memory of sockets; 0 without a cgroup v2 limit.",
                NodeView.Memory::socketBytes);
        memory.counter("rrs.node.memory.refusals", "Requests answered with -OOM.", NodeView.Memory::refusals);
        memory.counter(
                "rrs.node.memory.limit.refusals",
                "Requests that did not fit in the memory limit.",
                NodeView.Memory::limitRefusals);
        memory.counter(
                "rrs.node.memory.partial.requests",
                "Scripts and transactions that ran out of memory, and ran only in part.",
                NodeView.Memory::partialRequests);
        memory.counter(
                "rrs.node.abandoned.writes",
                "Writes that did not run because their client stopped sending while they waited.",
                NodeView.Memory::abandonedWrites);
        memory.counter(
                "rrs.node.memory.rollbacks",
                "Scripts and transactions that ran out of memory, and were discarded by a failover.",
                NodeView.Memory::rolledBackRequests);
        memory.counter(
                "rrs.node.buffer.limit.disconnections",
                "Clients and replicas closed at a query or output buffer limit.",
                NodeView.Memory::bufferLimitDisconnections);
        memory.gauge(
                "rrs.node.memory.spilled.bytes",
                "Disk space of buffers that did not fit in memory.",
                NodeView.Memory::spilledBytes);
    }

    private static void describeTraffic(Group<NodeView.Traffic> traffic) {
        traffic.gauge("rrs.node.clients", "Connected clients, replicas not counted.", NodeView.Traffic::clients);
        traffic.gauge("rrs.node.held.replies", "Replies that wait for a quorum.", NodeView.Traffic::heldReplies);
        traffic.counter("rrs.node.connections", "Connections accepted.", NodeView.Traffic::connections);
        traffic.counter("rrs.node.commands", "Commands run.", NodeView.Traffic::commands);
        traffic.counter("rrs.node.net.input.bytes", "Bytes read from clients.", NodeView.Traffic::inputBytes);
        traffic.counter("rrs.node.net.output.bytes", "Bytes written to clients.", NodeView.Traffic::outputBytes);
    }

    private static void describeReplication(Group<NodeView.Replication> replication) {
        replication.gauge("rrs.node.replicas", "Attached replicas.", NodeView.Replication::replicas);
        replication.gauge(
                "rrs.node.replication.offset.bytes",
                "Replication offset of the data node.",
                NodeView.Replication::offset);
        replication.gauge(
                "rrs.node.replication.link.down.seconds",
                "Seconds since the link to the upstream was up; 0 if it is up or there is none.",
                now -> Math.max(0, now.linkDownMillis()) / 1000.0);
        replication.gauge(
                "rrs.node.replication.backlog.bytes",
                "Memory of the replication backlog.",
                NodeView.Replication::backlogBytes);
        replication.counter("rrs.node.sync.full", "Full syncs served.", NodeView.Replication::fullSyncs);
        replication.counter("rrs.node.sync.partial", "Partial syncs served.", NodeView.Replication::partialSyncs);
        for (PsyncVerdict.Reason reason : PsyncVerdict.Reason.values()) {
            replication.counter(
                    "rrs.node.sync.full.attempts",
                    "Attempts at a full sync of a replica, backups not counted.",
                    now -> now.syncTotals().attempts().getOrDefault(reason, 0L),
                    "reason",
                    reason.word());
        }
        replication.counter(
                "rrs.node.sync.full.repeats",
                "Attempts within ten minutes of another one for the same replica.",
                now -> now.syncTotals().repeats());
    }

    private static void describeBacklog(Group<BacklogReport> backlog) {
        backlog.gauge(
                "rrs.node.replication.backlog.seconds",
                "Age of the oldest write from which a replica can resume.",
                BacklogReport::reachSeconds);
        backlog.gauge(
                "rrs.node.replication.backlog.disk.bytes", "Size of the backlog on disk.", BacklogReport::diskBytes);
        backlog.gauge(
                "rrs.node.replication.backlog.disk.limit.bytes",
                "The size that the disk backlog may have now; 0 if the disk is not used.",
                BacklogReport::diskLimitBytes);
        backlog.gauge(
                "rrs.node.replication.backlog.disk.failing",
                "1 if the backlog has fallen back to memory.",
                now -> oneIf(!now.diskError().isEmpty()));
        backlog.counter(
                "rrs.node.replication.throttled.seconds",
                "Time for which writes had to wait for lagging replicas.",
                now -> now.throttledMillis() / 1000.0);
    }

    private static void describeSource(Group<NodeView.Source> source) {
        source.gauge(
                "rrs.node.source.read.only",
                "1 on the master of a set that follows a source, or has yielded to another set.",
                now -> oneIf(now.isReadOnly()));
        source.gauge(
                "rrs.node.source.yielded",
                "1 on the master of a set that has yielded its writes to another set.",
                now -> oneIf(now.hasYielded()));
        source.gauge(
                "rrs.node.source.failing",
                "1 on a master whose replication from an external source is failing.",
                now -> oneIf(now.isFailing()));
        source.gauge(
                "rrs.node.source.lag.bytes",
                "Replication lag of the master behind the external source, in bytes.",
                NodeView.Source::lagBytes);
        source.gauge(
                "rrs.node.source.lag.seconds",
                "Age of the oldest write of the source that the master may lack.",
                now -> now.lagMillis() / 1000.0);
    }

    private static void describeShard(Group<ShardControl.Stats> shard) {
        shard.gauge(
                "rrs.node.slots.served",
                "Hash slots that the data node's shard serves; 0 outside cluster mode.",
                ShardControl.Stats::servedSlots);
        shard.gauge(
                "rrs.node.slots.migrating",
                "Hash slots that are migrating to or from the shard.",
                ShardControl.Stats::migratingSlots);
        shard.counter(
                "rrs.node.slot.migrations",
                "Slot migrations that the data node completed as the source.",
                ShardControl.Stats::completedMigrations);
        shard.counter(
                "rrs.node.slot.migration.failures",
                "Slot migrations that failed with the data node as the source.",
                ShardControl.Stats::failedMigrations);
        shard.counter(
                "rrs.node.slot.migration.sent.bytes",
                "Bytes sent to the targets of slot migrations.",
                ShardControl.Stats::sentBytes);
        shard.counter(
                "rrs.node.slot.migration.hold.seconds",
                "Time for which writes to migrating slots had to wait.",
                now -> now.holdNanos() / 1e9);
    }

    private static void describeActivity(Group<Activity> activity) {
        activity.gauge(
                "rrs.node.busy.seconds",
                "How long the main thread has been in its current command; 0 below 100 ms.",
                now -> now.busyMillis() / 1000.0);
        activity.gauge(
                "rrs.node.replication.stalled.seconds",
                "How long this replica has not applied its replication stream; 0 if it does.",
                now -> now.stalledMillis() / 1000.0);
    }

    private static void describeDelays(Group<NodeView.Delays> delays) {
        delays.counter(
                "rrs.node.long.commands.seconds",
                "Time spent in event-loop iterations of 100 ms or more.",
                now -> now.busyMillis() / 1000.0);
        delays.counter(
                "rrs.node.scripts.killed",
                "Scripts that the data node killed by itself.",
                NodeView.Delays::scriptsKilled);
    }

    private static void describeCpu(Group<CpuReport> cpu) {
        cpu.gauge(
                "rrs.node.cpu.limit.cores",
                "The CPU limit; 0 without one.",
                now -> now.limit().cores());
        cpu.counter(
                "rrs.node.cpu.throttled.seconds",
                "Time for which the CPU limit stopped the process, summed over the CPUs.",
                now -> now.throttledNanos() / 1e9);
        cpu.counter(
                "rrs.node.cpu.throttled.periods",
                "Periods in which the process used up its CPU quota.",
                CpuReport::throttledPeriods);
    }

    private static double oneIf(boolean value) {
        return value ? 1 : 0;
    }
}
