package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.archiver.SimulatedBucket;
import java.time.Duration;
import java.util.List;

/// Hits a set's archiver, its bucket and the clocks with one fault after another, whatever the sets are doing.
final class ArchiveFaults {
    private static final long MAX_FAULT_NANOS = 8 * SECOND;

    /// An archiver cannot notice a jump that is shorter than its own outage, so these are longer than any run.
    private static final List<Duration> JUMPS = List.of(Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(365));

    /// High, because a run has few uploads, and a kill of the archiver ends what a lost reply has caused.
    private static final double LOST_REPLIES = 0.4;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final SimArchiver archiver;
    private final SimulatedBucket bucket;
    private final boolean mayDamage;
    private boolean hasDamaged;
    private boolean hasKilled;
    private boolean sparesArchiver;
    private boolean isStopped;

    ArchiveFaults(World world, SimCluster cluster, SimArchiver archiver, SimulatedBucket bucket) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.archiver = archiver;
        this.bucket = bucket;
        this.mayDamage = time.oneIn(3);
    }

    void start() {
        if (time.oneIn(2)) {
            bucket.loseReplies(LOST_REPLIES);
        }
        next();
    }

    /// Lets the present fault run out, and injects no other.
    void stop() {
        isStopped = true;
    }

    /// Whether a file of the archive was deleted or truncated.
    boolean hasDamaged() {
        return hasDamaged;
    }

    private void next() {
        bucket.setDown(false);
        if (!isStopped) {
            long nanos = time.between(SECOND, MAX_FAULT_NANOS);
            inject(nanos);
            time.after(nanos + time.between(0, 2 * SECOND), this::next);
        }
    }

    private void inject(long forNanos) {
        switch (time.random().nextInt(mayDamage ? 9 : 6)) {
            case 0, 1 -> jump(cluster.master().name(), cluster.master().clock(), forNanos);
            case 2 -> jump("archiver", archiver.clock(), forNanos);
            case 3 -> {
                world.trace().add("faults", "store outage", cluster.name());
                bucket.setDown(true);
            }
            case 4 -> kill();
            default -> damage();
        }
    }

    private void kill() {
        if (!sparesArchiver) {
            world.trace().add("faults", "killed archiver", cluster.name());
            archiver.kill();
            hasKilled = true;
        }
    }

    /// Only the process that wrote a segment knows its size, so a run has either kills or partly truncated segments.
    /// Further damage would usually end the window before such a segment, and so hide it.
    private void damage() {
        if (!mayDamage || sparesArchiver) {
            return;
        }
        sparesArchiver = !hasKilled && !hasDamaged && time.oneIn(2) && bucket.truncateLastSegment();
        if (sparesArchiver || bucket.damage(false)) {
            world.trace().add("faults", "damaged archive", cluster.name());
            hasDamaged = true;
        }
    }

    private void jump(String host, WallClock clock, long forNanos) {
        Duration jump = time.anyOf(JUMPS).multipliedBy(time.oneIn(2) ? 1 : -1);
        world.trace().add("faults", "clock jump", host + " by " + jump + " for " + Duration.ofNanos(forNanos));
        clock.jump(jump.toMillis(), forNanos);
    }
}
