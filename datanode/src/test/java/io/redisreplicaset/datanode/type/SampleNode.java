package io.redisreplicaset.datanode.type;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.snapshot.InMemorySnapshotBlocks;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.io.ByteArrayOutputStream;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// An engine on [CheckedMemory] that holds a [Sample] under the key `k`.
final class SampleNode implements AutoCloseable {
    /// The size that a writer is asked for in each step.
    private static final int STEP_BYTES = 32 * 1024;

    /// An RDB string of up to 256 KiB is compressed, and so appears in one step.
    private static final int MAX_STEP_BYTES = 300 * 1024;

    final CheckedMemory memory = CheckedMemory.reserve();
    final EngineUnderTest engine = EngineUnderTest.on(memory, "enable-debug-command yes");
    final ClientUnderTest client = engine.client();
    final Keyspace keyspace = engine.core.dataset().keyspace();

    private final Sample sample;
    private final long emptyBytes = bytesAfterFlush();
    private int changes;

    /// Creates a node without keys.
    SampleNode(Sample sample) {
        this.sample = sample;
    }

    static byte[][] words(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    String send(String command) {
        return client.send(words(command));
    }

    /// Sends a command that must succeed.
    String ok(String command) {
        String reply = send(command);
        assertThat(reply).as("%.80s", command).isNotEmpty().doesNotStartWith("-");
        return reply;
    }

    void create() {
        sample.creation().forEach(this::ok);
    }

    /// Applies the sample's next change.
    void change() {
        ok(sample.change().apply(changes++));
    }

    String digestOf(String key) {
        return ok("DEBUG DIGEST-VALUE " + key);
    }

    /// The digest that verification and restore tests use.
    Digest digest() {
        DigestWriter writer = new DigestWriter();
        writer.addAll(keyspace.reader());
        return writer.digest();
    }

    StoredKey key() {
        return Objects.requireNonNull(keyspace.database(0).find(new byte[] {'k'}));
    }

    /// The DUMP payload of `k`.
    byte[] dump() {
        byte[] quoted = ok("DUMP k").getBytes(ISO_8859_1);
        return QuotedWords.split(quoted, 0, quoted.length).getFirst();
    }

    String restore(String key, byte[] payload) {
        byte[][] command = words("RESTORE " + key + " 0 payload REPLACE");
        command[3] = payload;
        return client.send(command);
    }

    /// Applies a command as a replica does, or the target of a slot migration.
    void apply(byte[][] command) {
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), engine.clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        engine.applier.beginBurst();
        assertThat(engine.applier.apply(upstream, Request.of(command), new RespWriter()))
                .isNull();
    }

    // ---- Writing and loading all keys

    static RdbWriter rdbWriter() {
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        return writer;
    }

    /// Returns a writer's output for database 0.
    byte[] write(KeyWriter writer) {
        return write(writer, keyspace.reader(), () -> {});
    }

    /// Like [#write], but from a snapshot, and with a change of the sample after each step.
    byte[] writeUnderChanges(KeyWriter writer) {
        KeyspaceReader snapshot = new KeyspaceReader(memory.beginSnapshot(1L << 30));
        change();
        byte[] output = write(writer, snapshot, this::change);
        assertThat(memory.hasSnapshot()).isTrue();
        memory.endSnapshot();
        return output;
    }

    private static byte[] write(KeyWriter writer, KeyspaceReader keys, Runnable betweenSteps) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Runnable drain = () -> {
            assertThat(writer.size()).as("the output of one step").isLessThan(MAX_STEP_BYTES);
            output.write(writer.buffer(), 0, writer.size());
            writer.drained();
        };
        DatabaseReader database = keys.database(0);
        writer.database(0, database.size(), database.expiringSize());
        for (StoredKey key = database.next(); key != null; key = database.next()) {
            writer.entry(key);
            drain.run();
            while (writer.hasRest()) {
                betweenSteps.run();
                writer.writeRest(STEP_BYTES);
                drain.run();
            }
        }
        writer.end();
        drain.run();
        return output.toByteArray();
    }

    /// Loads the first `length` bytes of an RDB, which arrive in blocks of `blockBytes`.
    SnapshotLoad load(byte[] rdb, int length, int blockBytes) {
        EngineCore core = engine.core;
        SnapshotLoad load = new SnapshotLoads(
                        core.env(), core.dataset(), core.memoryLimits().use(), core.clientState())
                .load(
                        SnapshotLoad.Mode.inPlace(rdb.length),
                        new InMemorySnapshotBlocks(rdb, length, blockBytes),
                        new SnapshotLoad.Listener() {});
        while (load.runSlice() == SnapshotLoad.State.LOADING) {
            // All blocks are at hand.
        }
        return load;
    }

    // ---- Memory

    /// Runs `attempt` with only the first n reservations granted, for a growing n, until it succeeds.
    ///
    /// @param afterRefusal runs after each failed attempt, with all reservations granted again
    void retryWithMoreMemory(BooleanSupplier attempt, Runnable afterRefusal) {
        for (int granted = 0; ; granted += 1 + (granted < 8 ? 0 : granted / 2)) {
            AtomicInteger left = new AtomicInteger(granted);
            memory.reservesIf(() -> left.getAndDecrement() > 0);
            boolean hasSucceeded = attempt.getAsBoolean();
            memory.reservesIf(() -> true);
            if (hasSucceeded) {
                return;
            }
            assertThat(left.get())
                    .as("the attempt failed although nothing was refused")
                    .isNegative();
            afterRefusal.run();
        }
    }

    /// The used memory after lazy free has finished.
    long usedBytes() {
        while (keyspace.hasPendingLazyFree()) {
            keyspace.lazyFreeStep();
        }
        return memory.usedBytes();
    }

    private long bytesAfterFlush() {
        ok("SET other v"); // FLUSHALL would keep the indexes of an empty database
        ok("FLUSHALL SYNC");
        engine.runIteration();
        engine.takePropagated();
        return usedBytes();
    }

    /// Deletes all keys, which must return all memory.
    void flush() {
        assertThat(bytesAfterFlush() - emptyBytes).as("leaked bytes").isZero();
    }

    @Override
    public void close() {
        try (memory) {
            flush();
        }
    }
}
