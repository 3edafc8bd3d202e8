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

/// This Sentinel, as all parts of the machine share it. Every time is in milliseconds of a monotonic clock.
final class Self {
    /// A moment that is longer ago than any period.
    static final long NEVER = Long.MIN_VALUE / 2;

    /// Epochs are counted one by one, so no honest Sentinel gets here; and there is room to count on behind it.
    static final long LAST_EPOCH = 1L << 62;

    /// Up to here one message moves the epoch any distance, as it moves that of a redis-sentinel: a quorum of both
    /// kinds stays together behind a lie. Half of the numbers are left.
    private static final long LAST_LEAP = LAST_EPOCH / 2;

    /// How far one message may move the epoch beyond [#LAST_LEAP]. A single lie then can't use up the numbers, and
    /// whoever is honestly further ahead is reached with its next messages.
    static final long MAX_EPOCH_STEP = 1L << 32;

    private static final long SAVE_RETRY_MILLIS = 1000;

    final SentinelMachine.Identity identity;
    final SentinelDisk disk;
    final RandomGenerator random;
    final Options options = new Options();
    final Map<Period, Long> periods = new EnumMap<>(Period.class);
    final Map<String, Group> groups = new LinkedHashMap<>();
    final Map<Long, Link> linksByConnection = new HashMap<>();

    /// One connection to another Sentinel serves all masters that both watch.
    final Map<Address, Pulse> pulsesOfPeers = new LinkedHashMap<>();

    /// Groups with news, which are looked at before the next round of all.
    final Set<Group> stirred = new LinkedHashSet<>();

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

    Self(SentinelMachine.Identity identity, SentinelDisk disk, RandomGenerator random, long now) {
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

    long millis(Period period) {
        Long changed = periods.get(period);
        return changed == null ? period.usualMillis : changed;
    }

    /// A Sentinel that has stood still knows nothing recent: it listens for a while, and judges nobody.
    boolean isTilted() {
        return tiltedAt != NEVER;
    }

    /// For a connection or a script's run.
    long newNumber() {
        return ++lastNumber;
    }

    /// @throws Refusal there is none of this name
    Group group(String name) {
        return Optional.ofNullable(groups.get(name)).orElseThrow(Refusal::noSuchMaster);
    }

    /// Moves towards an epoch that somebody lives in.
    ///
    /// @return whether this Sentinel is at least there now
    boolean reach(long heard, Group about) {
        if (heard > epoch && heard <= LAST_EPOCH) {
            epoch = Math.min(heard, Math.max(epoch, LAST_LEAP) + MAX_EPOCH_STEP);
            changed();
            about.warn("+new-epoch", Long.toString(epoch));
        }
        return heard <= epoch;
    }

    void emit(SentinelEffect effect) {
        effects.add(effect);
    }

    void warn(String event, String payload) {
        emit(new SentinelEffect.Announce(event, payload, true));
    }

    boolean hasNews() {
        return !effects.isEmpty() || !stirred.isEmpty();
    }

    /// What was changed is saved before anybody can hear of it.
    List<SentinelEffect> takeEffects() {
        if (isUnsaved && since(saveFailedAt) >= SAVE_RETRY_MILLIS) {
            save();
        }
        List<SentinelEffect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    /// The file is out of date.
    void changed() {
        isUnsaved = true;
    }

    /// @return whether the disk has all now
    boolean save() {
        isUnsaved = !disk.save(SentinelFile.linesOf(this));
        saveFailedAt = isUnsaved ? now : NEVER;
        return !isUnsaved;
    }

    /// The reply to a request that has changed something.
    RespValue saveAndConfirm() {
        return save() ? Fields.OK : new RespValue.Failure("ERR Failed to save config file. Check server logs.");
    }
}
