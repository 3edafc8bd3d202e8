package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// This Sentinel's state, shared by all parts of the state machine. All times are monotonic milliseconds.
final class SentinelContext {
    /// A timestamp so old that every timeout has elapsed since.
    static final long NEVER = Long.MIN_VALUE / 2;

    /// The highest epoch accepted from a message or the config file. Real elections never get this far, and the
    /// limit prevents overflow.
    static final long LAST_EPOCH = 1L << 62;

    /// A Sentinel adopts any higher epoch that it receives, up to this value. redis-sentinel also accepts large
    /// jumps, so the two still agree after a forged message. The limit keeps half of all epochs free for later
    /// elections.
    private static final long MAX_JUMP_EPOCH = LAST_EPOCH / 2;

    /// Above [#MAX_JUMP_EPOCH], one message can raise this Sentinel's epoch by at most this much, so a forged
    /// message cannot use up all epochs. Catching up with a Sentinel that really is further ahead takes several
    /// messages.
    static final long MAX_EPOCH_STEP = 1L << 32;

    private static final long SAVE_RETRY_MILLIS = 1000;

    final SentinelMachine.Identity identity;
    final SentinelDisk disk;
    final RandomGenerator random;
    final Options options = new Options();
    final Map<SentinelTimer, Long> periods = new EnumMap<>(SentinelTimer.class);
    final Map<String, MonitoredMaster> groups = new LinkedHashMap<>();
    final Map<Long, Link> linksByConnection = new HashMap<>();

    /// The connections to other Sentinels, by address. One connection serves all masters that both Sentinels monitor.
    final Map<Address, PingMonitor> peerPingMonitors = new LinkedHashMap<>();

    /// Monitored masters whose state changed. They are processed without waiting for the next periodic pass.
    final Set<MonitoredMaster> scheduledGroups = new LinkedHashSet<>();

    final HostNames names;
    final ScriptQueue scripts;

    String id;
    long epoch;
    long now;
    long tiltedAt = NEVER;
    boolean crashesAfterElection;
    boolean crashesAfterPromotion;

    private final List<SentinelEffect> effects = new ArrayList<>();
    private long lastNumber;
    private boolean isUnsaved;
    private long saveFailedAt = NEVER;

    SentinelContext(SentinelMachine.Identity identity, SentinelDisk disk, RandomGenerator random, long now) {
        this.identity = identity;
        this.disk = disk;
        this.random = random;
        this.now = now;
        this.id = identity.freshId();
        this.names = new HostNames(this);
        this.scripts = new ScriptQueue(this);
    }

    long since(long moment) {
        return now - moment;
    }

    long millis(SentinelTimer period) {
        Long changed = periods.get(period);
        return changed == null ? period.defaultMillis : changed;
    }

    /// Whether TILT mode is active: after a process stall the data is stale, so the Sentinel monitors but marks nothing
    /// down.
    boolean isTilted() {
        return tiltedAt != NEVER;
    }

    /// Returns a unique id for a connection or a script job.
    long newNumber() {
        return ++lastNumber;
    }

    /// Returns the monitored master with this name.
    ///
    /// @throws SentinelException if no master has this name
    MonitoredMaster group(String name) {
        return Optional.ofNullable(groups.get(name)).orElseThrow(SentinelException::noSuchMaster);
    }

    /// Raises this Sentinel's epoch to `target`. An implausibly large jump is cut short, because the message may be
    /// forged.
    ///
    /// @return whether the epoch is now at least `target`
    boolean advanceEpoch(long target, MonitoredMaster about) {
        if (target > epoch && target <= LAST_EPOCH) {
            epoch = Math.min(target, Math.max(epoch, MAX_JUMP_EPOCH) + MAX_EPOCH_STEP);
            changed();
            about.warn("+new-epoch", Long.toString(epoch));
        }
        return target <= epoch;
    }

    void emit(SentinelEffect effect) {
        effects.add(effect);
    }

    void warn(String event, String payload) {
        emit(new SentinelEffect.Announce(event, payload, true));
    }

    boolean hasPendingWork() {
        return !effects.isEmpty() || !scheduledGroups.isEmpty();
    }

    /// Drains the pending effects. Saves changed state first, so that it is on disk before it is announced.
    List<SentinelEffect> takeEffects() {
        if (isUnsaved && since(saveFailedAt) >= SAVE_RETRY_MILLIS) {
            save();
        }
        List<SentinelEffect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    /// Marks the config file as needing a rewrite.
    void changed() {
        isUnsaved = true;
    }

    /// Saves this Sentinel's state to its config file, and returns whether the save succeeded.
    boolean save() {
        isUnsaved = !disk.save(SentinelFile.linesOf(this));
        saveFailedAt = isUnsaved ? now : NEVER;
        return !isUnsaved;
    }

    /// Saves the config file and returns the reply to the request that changed it.
    RespValue saveAndConfirm() {
        return save() ? Fields.OK : new RespValue.Failure("ERR Failed to save config file. Check server logs.");
    }
}
