package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// One Sentinel. Mutable, and owned by one thread, which tells it the time by [#at] before anything else, and then
/// what has happened; at the end of its turn that thread carries out what [#advance] returns.
public final class SentinelMachine implements SentinelAnswers {
    /// Between two looks at all groups. News is looked at without waiting for one.
    private static final long ROUND_MILLIS = 100;

    /// @param freshId 40 hex digits, used where the file has no id yet
    /// @param password this Sentinel's `requirepass`; empty for none
    public record Identity(String freshId, int port, String password) {}

    private final Self self;
    private final Requests requests;
    private long roundAt = Self.NEVER;

    /// The end of the last turn, or of the last pause. No link is read while one turn answers request after request.
    private long attentiveAt = Self.NEVER;

    /// @param lines those of the configuration that begin with `sentinel`
    /// @throws ConfigException names the line, and what is wrong with it
    public SentinelMachine(
            Identity identity, List<ConfigText.Line> lines, SentinelDisk disk, RandomGenerator random, long nowMillis)
            throws ConfigException {
        self = new Self(identity, disk, random, nowMillis);
        requests = new Requests(self);
        SentinelFile.load(self, lines);
        self.groups.values().forEach(Group::announceMonitoring);
    }

    public String id() {
        return self.id;
    }

    /// @return whether the disk has all that this Sentinel knows
    public boolean save() {
        return self.save();
    }

    /// Lets time pass.
    ///
    /// @param nowMillis of a monotonic clock that also runs while the process is stopped
    public SentinelMachine at(long nowMillis) {
        boolean hasStoodStill = attentiveAt != Self.NEVER && nowMillis - attentiveAt > self.millis(Period.TILT_TRIGGER);
        self.now = nowMillis;
        if (hasStoodStill) {
            attentiveAt = nowMillis;
            self.tiltedAt = nowMillis;
            self.warn("+tilt", "#tilt mode entered");
        } else if (self.isTilted() && self.since(self.tiltedAt) >= self.millis(Period.TILT_PERIOD)) {
            self.tiltedAt = Self.NEVER;
            self.warn("-tilt", "#tilt mode exited");
        }
        return this;
    }

    /// Decides what follows from all that was told since the last call.
    public List<SentinelEffect> advance() {
        attentiveAt = self.now;
        if (self.since(roundAt) >= ROUND_MILLIS) {
            roundAt = self.now;
            self.groups.values().forEach(Group::step);
        }
        while (!self.stirred.isEmpty()) {
            Group group = self.stirred.iterator().next();
            self.stirred.remove(group);
            // A late answer can stir a group that was removed.
            if (group.equals(self.groups.get(group.name))) {
                group.step();
            }
        }
        self.scripts.step();
        return self.takeEffects();
    }

    /// When [#advance] has something to do though nothing happens.
    public long dueAtMillis() {
        return self.hasNews() ? self.now : Math.max(self.now, roundAt + ROUND_MILLIS);
    }

    /// @param localIp this Sentinel's end of the connection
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

    /// @param ip empty where the name stands for nothing
    public void resolved(String host, Optional<String> ip) {
        if (self.names.answered(host, ip)) {
            self.groups.values().forEach(Group::discoverReplicas);
        }
    }

    /// Looks up the name that a request needs, if there is one.
    ///
    /// @return tells when the request can be answered
    public BooleanSupplier prepare(Subcommand subcommand, List<String> arguments) {
        if (subcommand != Subcommand.MONITOR || !self.options.isOn(Option.RESOLVE_HOSTNAMES)) {
            return () -> true;
        }
        Address.parse(arguments.get(1), arguments.get(2)).ifPresent(self.names::refresh);
        return () -> !self.names.isAskedFor(arguments.get(1));
    }

    public void scriptStarted(long job, long pid) {
        self.scripts.started(job, pid);
    }

    /// @param code as a shell tells it: 128 and the number of a signal that ended the script
    public void scriptEnded(long job, int code) {
        self.scripts.ended(job, code);
    }

    @Override
    public RespValue answer(Subcommand subcommand, List<String> arguments) {
        try {
            return requests.answer(subcommand, arguments);
        } catch (Refusal refused) {
            return refused.reply();
        }
    }

    @Override
    public RespValue published(String channel, String message) {
        if (!channel.equals(Hello.CHANNEL)) {
            return new RespValue.Failure("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        Gossip.heard(self, message);
        return new RespValue.Whole(1);
    }

    @Override
    public List<String> masterNames() {
        return List.copyOf(self.groups.keySet());
    }

    @Override
    public Map<String, String> info() {
        return Descriptions.info(self).asMap();
    }
}
