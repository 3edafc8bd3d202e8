package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.clients.IdleClients;
import io.redisreplicaset.datanode.engine.clients.IsolatedClients;
import io.redisreplicaset.datanode.engine.expiry.ActiveExpireCycle;
import io.redisreplicaset.datanode.engine.expiry.Eviction;
import io.redisreplicaset.datanode.engine.expiry.MemoryReclaimer;
import io.redisreplicaset.datanode.engine.info.InfoReport;
import io.redisreplicaset.datanode.engine.info.KeySizesSection;
import io.redisreplicaset.datanode.engine.info.TrafficInfo;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import java.util.List;

/// The work that runs `hz` times per second, like Redis's `serverCron`, and the expiry, eviction and key size scan
/// that continue between two ticks.
final class Cron {
    private final Environment env;
    private final NodeStats stats;
    private final ClientRegistry clients;
    private final List<EventLoopTask> tasks;
    private final InfoReport info;
    private final TrafficInfo traffic;
    private final KeySizesSection keySizes;
    private final ActiveExpireCycle expireCycle;
    private final Eviction eviction;
    private final MemoryReclaimer reclaimer;
    private final IsolatedClients isolated;
    private final ConnectionLimit limit;
    private long nextTickNanos;
    private boolean isPaused;
    private boolean hasTicked;

    Cron(
            Environment env,
            NodeStats stats,
            ClientRegistry clients,
            List<EventLoopTask> tasks,
            InfoReport info,
            TrafficInfo traffic,
            KeySizesSection keySizes,
            ActiveExpireCycle expireCycle,
            Eviction eviction,
            MemoryReclaimer reclaimer,
            IsolatedClients isolated,
            ConnectionLimit limit) {
        this.env = env;
        this.stats = stats;
        this.clients = clients;
        this.tasks = tasks;
        this.info = info;
        this.traffic = traffic;
        this.keySizes = keySizes;
        this.expireCycle = expireCycle;
        this.eviction = eviction;
        this.reclaimer = reclaimer;
        this.isolated = isolated;
        this.limit = limit;
        this.nextTickNanos = env.clock().nanos();
    }

    void pause(boolean enabled) {
        isPaused = enabled;
    }

    void runIfDue(long nowNanos) {
        hasTicked = false;
        if (nowNanos - nextTickNanos >= 0) {
            nextTickNanos = nowNanos + 1_000_000_000L / env.settings().getLong(Directives.HZ);
            tick(nowNanos);
            stats.eventLoop().tickNanos += env.clock().nanos() - nowNanos;
        } else if (expireCycle.untilNextNanos(nowNanos) == 0) {
            expireCycle.runCycle(nowNanos);
        }
        if (wantsToEvict()) {
            eviction.evictIfNeeded();
        }
        keySizes.runIfDue(nowNanos);
    }

    /// Whether the current event-loop iteration had a tick.
    boolean hasTicked() {
        return hasTicked;
    }

    private void tick(long nowNanos) {
        if (isPaused) {
            expireCycle.cancelExtraCycles();
            return;
        }
        info.sample(nowNanos);
        traffic.tick(nowNanos);
        hasTicked = true;
        eviction.tick();
        reclaimer.tick(nowNanos);
        expireCycle.runCycle(nowNanos);
        for (EventLoopTask part : tasks) {
            part.tick(nowNanos);
        }
        clients.all().stream()
                .filter(client -> client.connection().pendingBytes() > 0 || client.heldBytes() > 0)
                .toList()
                .forEach(client -> client.connection().enforceOutputLimit());
        IdleClients.close(env, clients);
        isolated.tick(nowNanos);
        limit.refuseSilent();
    }

    private boolean wantsToEvict() {
        return eviction.hasPendingWork() && !isPaused;
    }

    long nanosUntilNextRun(long nowNanos) {
        long betweenTicks = Math.min(expireCycle.untilNextNanos(nowNanos), keySizes.nanosUntilNextRun(nowNanos));
        return wantsToEvict() ? 0 : Math.min(Math.max(0, nextTickNanos - nowNanos), betweenTicks);
    }
}
