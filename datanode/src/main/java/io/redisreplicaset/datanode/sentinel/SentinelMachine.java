package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// The state machine of one Sentinel. Not thread-safe. The caller sets the time with [#at] before reporting events, and
/// executes the effects from [#advance] at the end of each event-loop iteration.
public final class SentinelMachine implements SentinelAnswers {
    /// The interval of the periodic pass over all monitored masters. State changes are processed immediately.
    private static final long ROUND_MILLIS = 100;

    /// This Sentinel's own id, port and password.
    ///
    /// @param freshId 40 hex digits, used if the config file has no id yet
    /// @param password this Sentinel's `requirepass`; empty for none
    public record Identity(String freshId, int port, String password) {}

    private final SentinelContext self;
    private final SentinelRequestHandler requests;
    private long roundAt = SentinelContext.NEVER;

    /// When this Sentinel last finished an event-loop iteration or entered TILT mode. A long gap since then
    /// triggers TILT. This includes one slow iteration, because no PING replies are read during it.
    private long lastActiveAt = SentinelContext.NEVER;

    /// Restores a Sentinel's state from its configuration.
    ///
    /// @param lines the `sentinel` directives of the configuration
    /// @throws ConfigException naming the invalid line and the reason
    public SentinelMachine(
            Identity identity, List<ConfigText.Line> lines, SentinelDisk disk, RandomGenerator random, long nowMillis)
            throws ConfigException {
        self = new SentinelContext(identity, disk, random, nowMillis);
        requests = new SentinelRequestHandler(self);
        SentinelFile.load(self, lines);
        self.groups.values().forEach(MonitoredMaster::announceMonitoring);
    }

    public String id() {
        return self.id;
    }

    /// Saves the Sentinel's state to disk, and returns whether the save succeeded.
    public boolean save() {
        return self.save();
    }

    /// Sets the current time, and enters or exits TILT mode.
    ///
    /// @param nowMillis from a monotonic clock that also runs while the process is stopped
    public SentinelMachine at(long nowMillis) {
        boolean hasStalled = lastActiveAt != SentinelContext.NEVER
                && nowMillis - lastActiveAt > self.millis(SentinelTimer.TILT_TRIGGER);
        self.now = nowMillis;
        if (hasStalled) {
            lastActiveAt = nowMillis;
            self.tiltedAt = nowMillis;
            self.warn("+tilt", "#tilt mode entered");
        } else if (self.isTilted() && self.since(self.tiltedAt) >= self.millis(SentinelTimer.TILT_PERIOD)) {
            self.tiltedAt = SentinelContext.NEVER;
            self.warn("-tilt", "#tilt mode exited");
        }
        return this;
    }

    /// Processes the events and timers since the last call, and returns the effects to execute.
    public List<SentinelEffect> advance() {
        lastActiveAt = self.now;
        if (self.since(roundAt) >= ROUND_MILLIS) {
            roundAt = self.now;
            self.groups.values().forEach(MonitoredMaster::step);
        }
        while (!self.scheduledGroups.isEmpty()) {
            MonitoredMaster group = self.scheduledGroups.iterator().next();
            self.scheduledGroups.remove(group);
            // Skip a master that is no longer monitored: a late reply can schedule it after SENTINEL REMOVE.
            if (group.equals(self.groups.get(group.name))) {
                group.step();
            }
        }
        self.scripts.step();
        return self.takeEffects();
    }

    /// The time at which [#advance] must be called even if no event occurs.
    public long dueAtMillis() {
        return self.hasPendingWork() ? self.now : Math.max(self.now, roundAt + ROUND_MILLIS);
    }

    /// Handles a newly established outgoing connection.
    ///
    /// @param localIp the local IP address of the connection
    public void connected(long connection, String localIp) {
        link(connection).ifPresent(link -> link.connected(localIp));
    }

    public void received(long connection, RespValue value) {
        link(connection).ifPresent(link -> link.received(value));
    }

    /// The connection has ended, or could not be opened.
    public void disconnected(long connection) {
        link(connection).ifPresent(Link::disconnected);
    }

    private Optional<Link> link(long connection) {
        return Optional.ofNullable(self.linksByConnection.get(connection));
    }

    /// Handles the result of a DNS lookup.
    ///
    /// @param ip empty if the hostname did not resolve
    public void resolved(String host, Optional<String> ip) {
        if (self.names.answered(host, ip)) {
            self.groups.values().forEach(MonitoredMaster::discoverReplicas);
        }
    }

    /// Starts the DNS lookup for SENTINEL MONITOR with a hostname. Other subcommands need no preparation.
    ///
    /// @return a condition that becomes true once the request can be answered
    public BooleanSupplier prepare(Subcommand subcommand, List<String> arguments) {
        if (subcommand != Subcommand.MONITOR || !self.options.isOn(Option.RESOLVE_HOSTNAMES)) {
            return () -> true;
        }
        Address.parse(arguments.get(1), arguments.get(2)).ifPresent(self.names::refresh);
        return () -> !self.names.isResolving(arguments.get(1));
    }

    public void scriptStarted(long job, long pid) {
        self.scripts.started(job, pid);
    }

    /// Handles the exit of a script that this Sentinel started.
    ///
    /// @param code the shell-style exit code: 128 plus the signal number if a signal killed the script
    public void scriptEnded(long job, int code) {
        self.scripts.ended(job, code);
    }

    @Override
    public RespValue answer(Subcommand subcommand, List<String> arguments) {
        try {
            return requests.answer(subcommand, arguments);
        } catch (SentinelException refused) {
            return refused.reply();
        }
    }

    @Override
    public RespValue published(String channel, String message) {
        if (!channel.equals(Hello.CHANNEL)) {
            return new RespValue.Failure("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        Gossip.onHello(self, message);
        return new RespValue.Int(1);
    }

    @Override
    public List<String> masterNames() {
        return List.copyOf(self.groups.keySet());
    }

    @Override
    public Map<String, String> info() {
        return InstanceReplies.info(self).asMap();
    }
}
