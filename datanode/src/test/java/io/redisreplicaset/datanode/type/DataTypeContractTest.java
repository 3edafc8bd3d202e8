package io.redisreplicaset.datanode.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.family.keys.PayloadFooter;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.aof.AofNode;
import io.redisreplicaset.datanode.engine.slots.SlotCopy;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.persistence.aof.CommandWriter;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import io.redisreplicaset.datanode.persistence.digest.DigestedRdbWriter;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import io.redisreplicaset.testing.TestSeed;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Takes every extended type through everything that handles a value. Each test ends by checking that deleting all keys
/// returns all memory. A new type needs only its [Sample]s.
@ParameterizedClass(name = "{0}")
@MethodSource("io.redisreplicaset.datanode.type.Sample#all")
final class DataTypeContractTest {
    /// Enough for each kind of change in a sample.
    private static final int CHANGES = 10;

    private static final int FOOTER_BYTES = 10;
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Random random = new Random(TestSeed.next());
    private final Sample sample;
    private final SampleNode node;
    private final SampleNode other;

    DataTypeContractTest(Sample sample) {
        this.sample = sample;
        this.node = new SampleNode(sample);
        this.other = new SampleNode(sample);
    }

    @BeforeAll
    static void requireSmallAndLargeSamplesOfEveryType() {
        for (ExtendedType type : ExtendedTypes.all()) {
            assertThat(Sample.all())
                    .as("the samples of %s", type.name())
                    .filteredOn(sample -> sample.type().equals(type))
                    .extracting(Sample::isLarge)
                    .contains(false, true);
        }
    }

    @BeforeEach
    void createSample() {
        node.create();
    }

    @AfterEach
    void requireNoLeak() {
        node.close();
        other.close();
    }

    // ---- Generic commands

    @Test
    void clients_can_discover_the_type_and_its_module() {
        String module = ((DataType) sample.type()).moduleName();
        String command = Ascii.lowerCase(sample.change().apply(0).split(" ", 2)[0]);
        node.ok("SET plain v");

        assertThat(node.ok("TYPE k")).isEqualTo("+" + sample.typeName());
        assertThat(node.ok("SCAN 0 COUNT 1000 TYPE " + sample.typeName())).isEqualTo("[\"0\", [\"k\"]]");
        assertThat(node.ok("OBJECT ENCODING k")).isEqualTo("\"raw\"");
        assertThat(node.ok("DEBUG OBJECT k")).contains("encoding:raw");
        assertThat(node.ok("MODULE LIST")).contains("\"name\", \"" + module + "\", \"ver\"");
        assertThat(node.ok("HELLO 2")).contains(node.ok("MODULE LIST"));
        assertThat(node.ok("INFO modules")).contains("module:name=" + module + ",ver=");
        assertThat(node.ok("COMMAND LIST FILTERBY MODULE " + module))
                .contains(command)
                .doesNotContain("\"get\"");
        assertThat(node.ok("COMMAND DOCS " + command)).contains("\"module\", \"" + module + "\"");
        assertThat(node.ok("COMMAND INFO " + command)).contains("+module", "+@write");
    }

    @Test
    void commands_for_other_types_refuse_the_value_and_its_commands_refuse_other_types() {
        for (String command : List.of("GET k", "LLEN k", "SORT k", "ZUNION 1 k", "PFCOUNT k", "XLEN k", "HGET k f")) {
            assertThat(node.send(command)).as(command).startsWith("-WRONGTYPE");
        }
        assertThat(node.ok("MGET k")).isEqualTo("[nil]");

        node.ok("SET k v");
        assertThat(node.send(sample.change().apply(0))).startsWith("-");
        assertThat(node.ok("GET k")).isEqualTo("\"v\"");
    }

    @Test
    void the_value_can_be_renamed_moved_and_expired() {
        String digest = node.digestOf("k");

        List.of("RENAME k renamed", "MOVE renamed 1", "SWAPDB 0 1").forEach(node::ok);
        assertThat(node.digestOf("renamed")).isEqualTo(digest);

        node.ok("PEXPIRE renamed 5");
        node.engine.advanceTime(10);
        assertThat(node.ok("EXISTS renamed")).isEqualTo(":0");
    }

    @Test
    void a_copy_is_independent_of_its_source() {
        String digest = node.digestOf("k");

        node.ok("COPY k copy");
        times(CHANGES, node::change);
        assertThat(node.digestOf("copy")).isEqualTo(digest);

        String changed = node.digestOf("k");
        node.ok("RENAME copy k");
        times(CHANGES, n -> node.ok(sample.change().apply(n)));
        assertThat(node.digestOf("k")).isEqualTo(changed);
    }

    @Test
    void memory_usage_is_what_deleting_the_key_frees_and_a_large_value_counts_as_large() {
        times(CHANGES, node::change);
        long reported = Long.parseLong(node.ok("MEMORY USAGE k SAMPLES 0").substring(1));
        long used = node.usedBytes();
        assertThat(node.keyspace.database(0).collection(node.key()).size()).isPositive();
        if (sample.isLarge()) {
            assertThat(node.keyspace.database(0).collection(node.key()).isLarge())
                    .isTrue();
        }

        node.ok("DEL k");

        assertThat(used - node.usedBytes()).isCloseTo(reported, within(sample.isLarge() ? reported / 10 : 64));
    }

    // ---- Writes

    @Test
    void each_change_alters_both_digests_aborts_a_watch_notifies_and_reaches_a_replica() {
        ClientUnderTest watcher = node.engine.client();
        ClientUnderTest subscriber = node.engine.client();
        node.ok("CONFIG SET notify-keyspace-events Kd");
        subscriber.send("SUBSCRIBE __keyspace@0__:k");
        Set<String> digests =
                new HashSet<>(List.of(node.digestOf("k"), node.digest().data()));

        times(CHANGES, n -> {
            watcher.send("WATCH k");
            node.change();
            node.engine.runIteration();

            assertThat(digests.add(node.digestOf("k"))).as("change %d", n).isTrue();
            assertThat(digests.add(node.digest().data())).as("change %d", n).isTrue();
            assertThat(watcher.sendPipeline("MULTI", "EXEC")).as("change %d", n).endsWith("nil[]");
            assertThat(subscriber.received().contains("message"))
                    .as("change %d", n)
                    .isEqualTo(sample.notifies());
        });

        assertThat(node.engine.replica().digest()).isEqualTo(node.engine.digest());
    }

    @Test
    void defragmentation_moves_the_value_while_it_changes() {
        other.create();
        int record = node.key().record();

        for (int pass = 0; pass < 2; pass++) {
            node.keyspace.beginCompaction(true);
            for (int step = 0; node.keyspace.isCompacting(); step++) {
                node.keyspace.compact();
                if (pass == 1 && step < 2 * CHANGES) {
                    node.change();
                    other.change();
                }
            }
            if (pass == 0) {
                assertThat(node.key().record()).isNotEqualTo(record);
            }
            assertThat(node.digest()).isEqualTo(other.digest());
        }
    }

    // ---- Refused memory

    @Test
    void a_write_that_is_refused_memory_at_any_point_changes_and_propagates_nothing() {
        for (String command : sample.creation()) {
            sendWithLittleMemory(other, () -> other.send(command));
        }
        times(CHANGES, n -> {
            node.change();
            sendWithLittleMemory(other, () -> other.send(sample.change().apply(n)));
        });

        assertThat(other.digest()).isEqualTo(node.digest());
    }

    @Test
    void a_copy_or_restore_that_is_refused_memory_at_any_point_changes_nothing() {
        byte[] payload = node.dump();
        other.ok("SET k old");

        sendWithLittleMemory(node, () -> node.send("COPY k copy"));
        sendWithLittleMemory(other, () -> other.restore("k", payload));

        assertThat(List.of(node.digestOf("copy"), other.digestOf("k"))).containsOnly(node.digestOf("k"));
    }

    private static void sendWithLittleMemory(SampleNode to, Supplier<String> request) {
        Digest digest = to.digest();
        long used = to.usedBytes();
        long offset = to.engine.core.writePath().stream().offset();
        to.retryWithMoreMemory(
                () -> {
                    String reply = request.get();
                    assertThat(reply).matches("-OOM.*|[^-].*");
                    return !reply.startsWith("-");
                },
                () -> {
                    assertThat(to.digest()).isEqualTo(digest);
                    assertThat(to.engine.core.writePath().stream().offset()).isEqualTo(offset);
                    assertThat(to.usedBytes()).isLessThanOrEqualTo(used);
                });
    }

    @Test
    void a_load_that_is_refused_memory_at_any_point_leaks_nothing() {
        byte[] rdb = node.write(SampleNode.rdbWriter());

        other.retryWithMoreMemory(
                () -> other.load(rdb, rdb.length, BLOCK_BYTES).failure().isEmpty(), other::flush);

        assertThat(other.digest()).isEqualTo(node.digest());
    }

    // ---- Snapshots

    @Test
    void a_backup_under_writes_restores_the_value_of_its_start_with_the_recorded_digest() {
        node.ok("PEXPIRE k 100000");
        Digest atStart = node.digest();

        byte[] rdb = node.writeUnderChanges(new DigestedRdbWriter(SampleNode.rdbWriter(), new DigestWriter()));
        SnapshotLoad load = other.load(rdb, rdb.length, 1 + random.nextInt(sample.isLarge() ? 5000 : 5));

        assertThat(load.failure()).isEmpty();
        assertThat(load.digest()).contains(atStart);
        assertThat(other.digest()).isEqualTo(atStart).isNotEqualTo(node.digest());
    }

    @Test
    void a_truncated_snapshot_fails_and_leaks_nothing() {
        byte[] rdb = node.write(SampleNode.rdbWriter());

        times(5, () -> {
            assertThat(other.load(rdb, random.nextInt(rdb.length), BLOCK_BYTES).failure())
                    .contains("the end");
            other.flush();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void a_restart_loads_the_value_from_an_aof(String usesRdbPreamble, @TempDir Path directory) {
        AofNode before = AofNode.standalone(directory, "aof-use-rdb-preamble " + usesRdbPreamble);
        ClientUnderTest client = before.node.client();
        sample.creation().forEach(command -> client.send(SampleNode.words(command)));
        before.ask("PEXPIRE k 100000");
        assertThat(before.ask("BGREWRITEAOF")).contains("started");
        times(
                CHANGES,
                n -> before.node.client().send(SampleNode.words(sample.change().apply(n))));
        before.runUntilIdle();
        before.end();

        AofNode after = AofNode.standalone(directory);

        node.ok("PEXPIRE k 100000");
        times(CHANGES, node::change);
        assertThat(after.node.digest()).as(after.log()).isEqualTo(node.engine.digest());
        after.end();
    }

    @Test
    void a_slot_migration_copies_the_value_in_pieces_and_then_the_writes_that_arrived_meanwhile() {
        SlotCopy copy = new SlotCopy(SlotSet.of(HashSlot.of(new byte[] {'k'}), HashSlot.of(new byte[] {'k'})));
        node.ok("PEXPIRE k 100000");
        node.engine.takePropagated();
        Digest atStart = node.digest();

        List<byte[][]> commands = RequestText.words(node.writeUnderChanges(copy.newWriter()));
        for (byte[][] command : commands.subList(1, commands.size())) { // the first is SELECT
            assertThat(copy.accepts(other.engine.commands(), command)).isTrue();
            assertThat(Stream.of(command).mapToInt(word -> word.length).sum())
                    .isLessThan(4 * CommandSource.PIECE_BYTES);
            other.apply(command);
        }
        assertThat(other.digest()).isEqualTo(atStart);

        node.engine.replicateTo(other.engine);
        other.engine.dependencies.isReplica = false;
        assertThat(other.digest()).isEqualTo(node.digest());
    }

    // ---- DUMP and RESTORE

    @Test
    void a_restored_value_equals_its_source_and_takes_the_same_changes() {
        byte[] payload = node.dump();

        assertThat(DumpPayload.extendedTypeOf(ByteBuffer.wrap(payload))).isEqualTo(sample.type());
        assertThat(other.restore("k", payload)).isEqualTo("+OK");

        assertThat(other.dump()).isEqualTo(payload);
        times(CHANGES, node::change);
        times(CHANGES, other::change);
        assertThat(other.digest()).isEqualTo(node.digest());
    }

    /// Any client can compute a valid checksum. A value that a node accepts but cannot load again would prevent its
    /// restart, and a validator that disagrees would make `--check` lie.
    @Test
    void a_damaged_payload_is_refused_as_by_the_validator_or_yields_a_value_that_can_be_saved_and_moved() {
        node.ok("CONFIG SET rdbcompression no");
        byte[] sound = node.dump();

        times(Integer.getInteger("rounds", sample.isLarge() ? 3 : 100), () -> {
            byte[] payload = PayloadFooter.appendTo(damage(Arrays.copyOf(sound, sound.length - FOOTER_BYTES)));
            String reply = node.restore("k", payload);

            assertThat(reply).isEqualTo(isValid(payload) ? "+OK" : "-ERR Bad data format");
            if (reply.equals("+OK")) {
                node.send(sample.change().apply(0));
                assertThat(node.restore("again", node.dump())).isEqualTo("+OK");
                assertThat(node.digestOf("again")).isEqualTo(node.digestOf("k"));
                node.ok("DEL again");
                RequestText.words(node.write(new CommandWriter())).forEach(other::apply);
                assertThat(other.digest()).isEqualTo(node.digest());
                other.flush();
            }
            node.flush();
        });
    }

    /// Keeps the type byte. Half of the damage goes to the start of the value, where lengths and parameters are.
    private byte[] damage(byte[] value) {
        do {
            int at = 1 + random.nextInt(Math.min(value.length - 1, random.nextBoolean() ? 70 : Integer.MAX_VALUE));
            switch (random.nextInt(4)) {
                case 0 -> value[at] = (byte) random.nextInt();
                case 1 -> value[at]++;
                case 2 -> value[at] = value[random.nextInt(value.length)];
                default -> value[at] = (byte) -random.nextInt(2);
            }
        } while (random.nextInt(3) == 0);
        return value;
    }

    private static boolean isValid(byte[] payload) {
        try {
            DumpPayload.read(ByteBuffer.wrap(payload), Integer.MAX_VALUE, new RdbVisitor.SkippingKeys() {});
            return true;
        } catch (RdbFormatException _) {
            return false;
        }
    }

    private static void times(int count, Runnable action) {
        IntStream.range(0, count).forEach(_ -> action.run());
    }

    private static void times(int count, IntConsumer action) {
        IntStream.range(0, count).forEach(action);
    }
}
