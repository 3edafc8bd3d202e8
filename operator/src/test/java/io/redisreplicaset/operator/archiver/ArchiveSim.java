package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveHealth;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/// One seed: a set is archived through twenty minutes of faults, an idle time that ends in faults, and two more days.
/// See `development/archive.md`.
final class ArchiveSim {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /// The time for which a working archiver may show a window whose files are damaged.
    private static final long DAMAGE_SHOWN = 3 * MINUTE;

    /// A restore may lack its precision, and a write that a failover lost before the archiver had stored it.
    private static final long MAX_MISSING = 2 * SECOND;

    private final Random random;
    private final Path spool;
    private final SimulatedBucket bucket;
    private final SimulatedSet set = new SimulatedSet();

    /// Whether the archiver is killed at times. A successor cannot notice a jump that is shorter than the outage, nor
    /// a segment that is only partly truncated, so such a run has neither.
    private final boolean hasKills;

    private final boolean hasDamage;
    private final WrongClock masterClock = new WrongClock();
    private final WrongClock archiverClock = new WrongClock();
    private final WrongClock operatorClock = new WrongClock();

    private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
    private Optional<ModelFeed> archiver = Optional.empty();
    private long restartMillis;
    private long outageFromMillis;
    private long outageToMillis;
    private long damagedMillis;

    /// The last time at which the archiver could not check the store.
    private long blindMillis;

    private boolean hasMasterJumped;
    private boolean isIdle;
    private RedisReplicaSetStatus status = RedisReplicaSetStatus.empty();
    private final List<String> events = new ArrayList<>();
    private final List<Long> shownTimes = new ArrayList<>();

    private final class WrongClock {
        private long errorMillis;
        private long untilMillis;

        void jump(long byMillis, long forMillis) {
            errorMillis = byMillis;
            untilMillis = nowMillis + forMillis;
        }

        boolean isRight() {
            return nowMillis >= untilMillis;
        }

        long millis() {
            return isRight() ? nowMillis : nowMillis + errorMillis;
        }
    }

    ArchiveSim(long seed, Path spool) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.spool = spool;
        bucket = new SimulatedBucket(random);
        hasKills = random.nextBoolean();
        hasDamage = random.nextBoolean();
    }

    void run() throws IOException, InterruptedException {
        runFor(MINUTE, false);
        if (random.nextBoolean()) {
            bucket.loseReplies(0.05);
        }
        runFaults(20 * MINUTE);
        if (hasMasterJumped && !hasKills) {
            assertThat(events).as("a jump is reported").anyMatch(message -> message.contains("clock"));
        }
        runIdle();
        checkRetention();
    }

    /// Lets the segments grow long, and then injects faults before or after the next write.
    private void runIdle() throws IOException, InterruptedException {
        isIdle = true;
        // Retention may delete the earlier times.
        shownTimes.clear();
        for (long left = random.nextLong(20 * MINUTE, 90 * MINUTE); left > 0; left -= 10 * SECOND) {
            set.send("PING");
            tick(10 * SECOND, false);
            poll(false);
        }
        assertThat(status.holds(ConditionType.ARCHIVING))
                .as("archiving while idle: %s", status.conditions())
                .isTrue();
        isIdle = random.nextBoolean();
        runFaults(3 * MINUTE);
        isIdle = false;
    }

    private void runFaults(long forMillis) throws IOException, InterruptedException {
        runFor(forMillis, true);
        // The other clocks may still be wrong.
        archiverClock.jump(0, 0);
        runFor(6 * MINUTE, false);
        assertThat(status.holds(ConditionType.ARCHIVING))
                .as("archiving after the faults: %s", status.conditions())
                .isTrue();
        SimulatedRestore restore = restore();
        shownTimes.forEach(millis -> checkOnceShown(restore, millis));
    }

    private void runFor(long millis, boolean hasFaults) throws IOException, InterruptedException {
        for (long second = 1; second <= millis / SECOND; second++) {
            tick(SECOND, hasFaults);
            if (second % 10 == 0) {
                poll(second % 60 == 0);
            }
        }
    }

    private void tick(long millis, boolean hasFaults) throws IOException, InterruptedException {
        nowMillis += millis / 2;
        boolean writes = !isIdle && random.nextInt(3) == 0;
        if (writes) {
            set.write(nowMillis, masterClock.millis());
        }
        nowMillis += millis / 2;
        bucket.setDown(nowMillis < outageToMillis);
        if (archiver.isEmpty()) {
            tryToStart();
        }
        if (archiver.isPresent()) {
            archiver.get().step(masterClock.millis());
        }
        if (bucket.isDown() || archiver.isEmpty()) {
            blindMillis = nowMillis;
        }
        if (hasFaults && random.nextInt(50) == 0) {
            injectFault(writes);
        }
    }

    /// A new archiver needs one right clock: its own, or those of all masters so far.
    private void tryToStart() throws InterruptedException {
        if (nowMillis < restartMillis || (hasMasterJumped && !archiverClock.isRight())) {
            return;
        }
        try {
            SimulatedArchiver started = bucket.startArchiver(
                    SimulatedSet.ID,
                    spool,
                    () -> new ArchiveClock.Now(archiverClock.millis(), nowMillis - 1_000 * DAY));
            archiver = Optional.of(new ModelFeed(started, set));
        } catch (IOException _) {
            // The store has failed.
        }
    }

    // ---- Faults

    private void injectFault(boolean hasJustWritten) throws IOException {
        switch (random.nextInt(10)) {
            case 0 -> jumpMaster(random.nextBoolean() ? 4 * SECOND : random.nextLong(SECOND, 10 * MINUTE));
            case 1 -> archiverClock.jump(jumpMillis(), random.nextLong(SECOND, 10 * MINUTE));
            case 2 -> operatorClock.jump(jumpMillis(), random.nextLong(SECOND, 10 * MINUTE));
            case 3 -> jumpSharedClock();
            case 4 -> {
                set.failOver(nowMillis, hasJustWritten && random.nextBoolean());
                if (random.nextBoolean()) {
                    jumpMaster(random.nextLong(SECOND, 10 * MINUTE));
                }
            }
            case 5 -> {
                outageFromMillis = bucket.isDown() ? outageFromMillis : nowMillis;
                outageToMillis = nowMillis + random.nextLong(2 * SECOND, 2 * MINUTE);
            }
            case 6, 7 -> damage();
            case 8 -> breakConnection();
            default -> set.restartEmpty(nowMillis + 1);
        }
    }

    private long jumpMillis() {
        List<Long> sizes = hasKills ? List.of(HOUR, DAY, 365 * DAY) : List.of(5 * SECOND, MINUTE, HOUR, 365 * DAY);
        long size = sizes.get(random.nextInt(sizes.size()));
        return (random.nextBoolean() ? 1 : -1) * random.nextLong(size, 2 * size);
    }

    /// Two clocks that agree on a wrong time for long cannot be told from right ones. Nor is a step within the
    /// tolerance a jump, as from one wrong time to another.
    private void jumpMaster(long forMillis) {
        long byMillis = jumpMillis();
        if (Math.abs(nowMillis + byMillis - archiverClock.millis()) > 2 * ArchiveClock.TOLERANCE_MILLIS
                && Math.abs(nowMillis + byMillis - masterClock.millis()) > ArchiveClock.TOLERANCE_MILLIS) {
            masterClock.jump(byMillis, forMillis + SECOND);
            hasMasterJumped = true;
        }
    }

    /// The master and the archiver run on one Kubernetes node.
    private void jumpSharedClock() {
        if (masterClock.isRight() && archiverClock.isRight()) {
            jumpMaster(random.nextLong(SECOND, 100 * SECOND));
            archiverClock.jump(masterClock.errorMillis, masterClock.untilMillis - nowMillis);
        }
    }

    private void damage() {
        if (hasDamage && bucket.damage(!hasKills)) {
            damagedMillis = nowMillis;
        }
    }

    private void breakConnection() throws IOException {
        if (archiver.isPresent()) {
            archiver.get().disconnect();
        }
        if (hasKills) {
            archiver = Optional.empty();
            restartMillis = nowMillis + random.nextLong(2 * MINUTE);
        }
    }

    // ---- Checks

    private void poll(boolean restores) throws IOException {
        Optional<ArchiveReport> report = archiver.map(ModelFeed::report);
        Instant now = Instant.ofEpochMilli(operatorClock.millis());
        ArchiveHealth health = ArchiveHealth.of(
                        ArchiveStatus.at(new BackupStore(null, "backups"), bucket.path()),
                        new ArchivePolicy(null, null),
                        status.archive(),
                        report.<ArchiveHealth.Poll>map(ArchiveHealth.Poll.Reported::new)
                                .orElse(new ArchiveHealth.Poll.Unavailable("it was killed", false)),
                        now)
                .after(status);
        events.addAll(health.events(status).values());
        status = status.toBuilder()
                .archive(health.status())
                .condition(health.condition(now, 1))
                .build();
        if (bucket.isDown() && nowMillis - outageFromMillis > MINUTE + 2 * SECOND && report.isPresent()) {
            assertThat(health.isCurrent()).as("current in an outage").isFalse();
        }
        List<Window> windows = report.map(ArchiveReport::windows).orElse(List.of());
        assertThat(windows).as("no window is in the future").allMatch(window -> window.toMillis() <= nowMillis);
        if (restores && !windows.isEmpty()) {
            checkShown(windows);
            checkIdleUntil(health.status());
        }
    }

    private void checkShown(List<Window> windows) throws IOException {
        SimulatedRestore restore = restore();
        Window any = windows.get(random.nextInt(windows.size()));
        boolean mayBeUnnoticed = damagedMillis > 0 && nowMillis - Math.max(damagedMillis, blindMillis) < DAMAGE_SHOWN;
        for (long millis : List.of(
                any.fromMillis(),
                any.toMillis(),
                random.nextLong(any.fromMillis(), any.toMillis() + 1),
                windows.getLast().toMillis())) {
            shownTimes.add(millis);
            assertThat(restores(restore, millis) || mayBeUnnoticed)
                    .as("%s is shown at %s, but cannot be restored", time(millis), time(nowMillis))
                    .isTrue();
        }
        checkOnceShown(restore, shownTimes.get(random.nextInt(shownTimes.size())));
    }

    /// A time after the end of the windows is refused, or has its own data. Up to `idleUntil`, the end has that too.
    private void checkIdleUntil(ArchiveStatus shown) throws IOException {
        SimulatedRestore restore = restore();
        boolean _ = restores(restore, nowMillis - SECOND);
        long untilMillis = shown.currentUntil().orElseThrow().toEpochMilli();
        restore.at(shown.end().orElseThrow().toEpochMilli())
                .ifPresent(data -> assertThat(set.had(data, untilMillis - MAX_MISSING, untilMillis))
                        .as("the set was not idle until %s", time(untilMillis))
                        .isTrue());
    }

    private void checkOnceShown(SimulatedRestore restore, long millis) {
        assertThat(restores(restore, millis) || damagedMillis > 0)
                .as("%s was shown, but cannot be restored", time(millis))
                .isTrue();
    }

    /// Returns whether a time can be restored, and fails if it gives other data than the set had then.
    private boolean restores(SimulatedRestore restore, long millis) {
        Optional<Long> data = restore.at(millis);
        assertThat(data.isEmpty() || set.had(data.get(), millis - MAX_MISSING, millis))
                .as("%s restores the data of another time", time(millis))
                .isTrue();
        return data.isPresent();
    }

    private void checkRetention() throws IOException, InterruptedException {
        archiverClock.jump(jumpMillis(), 3 * DAY);
        for (long passed = 0; passed < 2 * DAY; passed += 20 * MINUTE) {
            tick(20 * MINUTE, false);
        }
        shownTimes.clear();
        damagedMillis = 0;
        poll(true);
        long oldestMillis = nowMillis - DAY - SimulatedArchiver.RETENTION.toMillis() - 5 * HOUR;
        List<Long> times = new ArrayList<>();
        for (String path : bucket.files("bases|log|damaged")) {
            String name = path.replaceFirst("\\.rdb.*", ".rdb");
            times.add(Base.parse(name, 0)
                    .map(Base::millis)
                    .or(() -> Segment.parse(name).flatMap(Segment::times).map(Window::toMillis))
                    .orElse(0L));
        }
        assertThat(times).as("retention goes on").allMatch(millis -> millis > oldestMillis && millis <= nowMillis);
        assertThat(restore()
                        .plan(new RestoreTarget.Point.Latest())
                        .replay()
                        .orElseThrow()
                        .base()
                        .millis())
                .as("bases go on")
                .isBetween(nowMillis - DAY - HOUR, nowMillis);
    }

    private SimulatedRestore restore() {
        return new SimulatedRestore(bucket.forReader(), Optional.empty());
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis);
    }
}
