package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.DatasetDigest;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/// An engine core with a fake clock, and helpers to write and load snapshots.
public final class SnapshotFixture {
    public final FakeClock clock = new FakeClock();
    public final List<String> logged = new ArrayList<>();
    public final Settings settings;
    public final EngineCore core;
    public final SnapshotLoads loads;

    /// Runs snapshot jobs under the test's control. Their pauses advance the fake clock.
    public final ManualSnapshotExecutor snapshotRunner = new ManualSnapshotExecutor(clock::advanceNanos);

    public SnapshotFixture() {
        this(new Random(1), new Settings());
    }

    SnapshotFixture(RandomGenerator random, Settings settings) {
        this(random, settings, CheckedMemory.reserve());
    }

    SnapshotFixture(RandomGenerator random, Settings settings, Memory memory) {
        this.settings = settings;
        this.core = new EngineCore(
                settings, clock, (level, line) -> logged.add(line), random, memory, UnpooledByteBufAllocator.DEFAULT);
        this.loads = new SnapshotLoads(
                core.env(), core.dataset(), core.memoryLimits().use(), core.clientState());
    }

    public void set(int database, String key, String value) {
        core.dataset().keyspace().database(database).strings().set(bytes(key), bytes(value), StoredKey.NO_EXPIRY);
        core.dataset().keyspace().endCommand();
    }

    /// Applies one random change to the keyspace, as a client might.
    void change(RandomGenerator random) {
        Database database = core.dataset().keyspace().database(random.nextInt(3));
        byte[] key = bytes("key" + random.nextInt(4000));
        StoredKey found = database.find(key);
        switch (random.nextInt(200)) {
            case 0 -> core.dataset().keyspace().swap(random.nextInt(3), random.nextInt(3));
            case 1 -> clearSometimes(database, random);
            case 2 -> database.strings().set(key, new byte[130_000 + random.nextInt(130_000)], StoredKey.SAME_EXPIRY);
            default -> {
                if (found == null || random.nextInt(3) == 0) {
                    byte[] value = bytes("v" + random.nextLong());
                    database.strings().set(key, value, StoredKey.SAME_EXPIRY);
                } else if (random.nextInt(3) == 0) {
                    database.remove(found);
                } else if (random.nextInt(3) == 0) {
                    database.expireAt(found, 4102444800000L + random.nextInt(1000));
                } else if (random.nextInt(3) == 0) {
                    database.persist(found);
                } else {
                    int at = random.nextInt(found.string().length() + 1);
                    database.strings().write(found, at, key, 0, key.length);
                }
            }
        }
        core.dataset().keyspace().endCommand();
    }

    private void clearSometimes(Database database, RandomGenerator random) {
        switch (random.nextInt(8)) {
            case 0 -> core.dataset().keyspace().clear();
            case 1 -> core.dataset().keyspace().clear(database);
            default -> {}
        }
    }

    String get(int database, String key) {
        StoredKey found = core.dataset().keyspace().database(database).find(bytes(key));
        return found == null ? "(none)" : new String(found.string().bytes(), StandardCharsets.ISO_8859_1);
    }

    public String digest() {
        return DatasetDigest.ofAll(core.dataset().keyspace().reader());
    }

    /// Returns an RDB snapshot of the current data.
    public byte[] snapshot(RdbMetadataSource facts) {
        RecordingTarget target = new RecordingTarget();
        ManualSnapshotExecutor.finish(newJob(facts, core.dataset().keyspace().reader(), target));
        return target.bytes();
    }

    /// Creates a snapshot job without starting it.
    SnapshotJob newJob(RdbMetadataSource facts, KeyspaceReader keyspace, SnapshotTarget target) {
        return new SnapshotJob(
                keyspace,
                SnapshotScheduler.writer(core.env().settings(), core.env().clock(), core.dataset(), facts),
                target,
                snapshotRunner,
                () -> {});
    }

    /// Loads a snapshot into the keyspace, which must be empty.
    public SnapshotLoad load(byte[] snapshot, boolean dropsExpired) {
        SnapshotLoad load = loads.load(
                new SnapshotLoad.Mode(false, dropsExpired, false, snapshot.length),
                new InMemorySnapshotBlocks(snapshot),
                new SnapshotLoad.Listener() {});
        return loaded(load);
    }

    /// Runs slices of the load until it ends.
    static SnapshotLoad loaded(SnapshotLoad load) {
        while (load.runSlice() == SnapshotLoad.State.LOADING) {
            assertThat(load.nanosUntilNextRun(0))
                    .as("a load with all bytes at hand")
                    .isZero();
        }
        return load;
    }

    public void keySaveDelayMicros(long micros) {
        settings.set(Directives.RDB_KEY_SAVE_DELAY_MICROS, micros);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// A clock that advances only on request, and by 1 microsecond on each monotonic read.
    public static final class FakeClock implements Clock {
        private static final long NANOS_PER_READ = 1000;

        private long nanos = 1_000_000_000L;

        @Override
        public long unixMillis() {
            return 1_700_000_000_000L + nanos / 1_000_000;
        }

        @Override
        public long nanos() {
            nanos += NANOS_PER_READ;
            return nanos;
        }

        public void advanceMillis(long millis) {
            advanceNanos(millis * 1_000_000);
        }

        public void advanceNanos(long more) {
            nanos += more;
        }
    }

    /// A snapshot target that records all bytes and calls.
    static class RecordingTarget implements SnapshotTarget {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();
        final List<String> calls = new ArrayList<>();

        @Override
        public void begin() {
            calls.add("begin");
        }

        @Override
        public void write(byte[] bytes, int length) throws IOException {
            content.write(bytes, 0, length);
        }

        @Override
        public void end() {
            calls.add("end");
        }

        @Override
        public void discard() {
            calls.add("discard");
        }

        byte[] bytes() {
            return content.toByteArray();
        }
    }
}
