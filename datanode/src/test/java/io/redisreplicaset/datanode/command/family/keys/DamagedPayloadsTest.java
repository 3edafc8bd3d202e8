package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Fuzzes RESTORE. Any client can compute a valid checksum, so a corrupt payload must either be rejected or yield a
/// valid value. The test node's allocator detects every access outside an allocation.
///
/// `-Dtest.seed=N` selects other mutations, and `-Drounds=N` sets their number.
final class DamagedPayloadsTest {
    private static final long SEED = Long.getLong("test.seed", 1);
    private static final int ROUNDS = Integer.getInteger("rounds", 200);
    private static final int COMMANDS_A_ROUND = 12;
    private static final int FOOTER_BYTES = 10;
    private static final String REFUSED = "-ERR Bad data format";

    /// Bytes that are a header or a terminator in one of the encodings.
    private static final byte[] MARKS = HexFormat.of().parseHex("000102033f407f8081c0c3dfe0f0f1f4feff");

    /// The commands to pick from at random, by the key's type.
    private static final Map<String, String> COMMANDS = Map.of(
            "+string",
            "GET k;APPEND k x;INCR k;SETRANGE k 9 x;BITCOUNT k;PFCOUNT k;PFADD k x y;PFMERGE other k",
            "+list",
            "LRANGE k 0 -1;LPOP k;RPOP k 2;LINSERT k AFTER a x;LREM k -1 a;LSET k -1 y;LTRIM k 1 -2;SORT k ALPHA",
            "+set",
            "SMEMBERS k;SPOP k;SADD k 7;SADD k x;SREM k 1 a;SRANDMEMBER k -5;SINTERSTORE other k k;SSCAN k 0",
            "+zset",
            "ZRANGE k 0 -1 REV WITHSCORES;ZPOPMIN k;ZINCRBY k 1 a;ZREM k b;ZRANK k a;ZREMRANGEBYSCORE k 0 2;"
                    + "ZRANGEBYLEX k - +;ZUNIONSTORE other 2 k k;GEOPOS k a b;GEOSEARCH k FROMMEMBER a BYRADIUS 9 km",
            "+hash",
            "HGETALL k;HDEL k a;HSET k x y;HINCRBY k b 1;HRANDFIELD k -5 WITHVALUES;HSCAN k 0;"
                    + "HPTTL k FIELDS 2 a b;HPERSIST k FIELDS 1 a;HPEXPIRE k 5 FIELDS 1 b",
            "+stream",
            "XRANGE k - +;XREVRANGE k + -;XADD k * a 1;XADD k MAXLEN ~ 2 * b 2;XDEL k 1-1 3-1;XDEL k 5-1;"
                    + "XTRIM k MAXLEN 2;XTRIM k MINID 4;XSETID k 5-1;XINFO STREAM k FULL;XINFO STREAM k;XINFO GROUPS k;"
                    + "XINFO CONSUMERS k g;XREAD STREAMS k 2;XREADGROUP GROUP g c STREAMS k >;XPENDING k g;"
                    + "XREADGROUP GROUP g c STREAMS k 0;XPENDING k g - + 9;XACK k g 1-1 2-1;XCLAIM k g d 0 1-1 2-1;"
                    + "XAUTOCLAIM k g e 0 0;XGROUP DELCONSUMER k g c;XGROUP SETID k g 0;XGROUP DESTROY k g");

    private final EngineUnderTest node = new EngineUnderTest(
            "enable-debug-command yes",
            "proto-max-bulk-len 2mb",
            "list-max-listpack-size 3",
            "set-max-intset-entries 3",
            "hash-max-listpack-entries 3",
            "zset-max-listpack-entries 3",
            "stream-node-max-entries 3");
    private final ClientUnderTest client = node.client();
    private final Random random = new Random(SEED);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET k 70000",
                "SET k abababababababababababababababababab",
                "PFADD k a b c",
                "RPUSH k a 1 -300 abababababababababababababababababab a",
                "SADD k 1 2 70000",
                "SADD k a b c 1 2",
                "ZADD k 1 a 2.5 b",
                "ZADD k 1 a 1 b -inf c 0 d inf e",
                "HSET k a 1 b 2",
                "HSET k a 1 b 2 c 3 d 4",
                "HSET k a 1 b 2 c 3;HEXPIRE k 900000 FIELDS 2 a c",
                "HSET k a 1 b 2 c 3 d 4 e 5;HEXPIRE k 900000 FIELDS 2 a c;HEXPIRE k 900001 FIELDS 1 b",
                "XADD k MAXLEN 0 1-1 a 1;XGROUP CREATE k g 0",
                "CONFIG SET rdbcompression no;XADD k 1-1 a 1;XADD k 2-1 b 2 c x;XADD k 3-1 a 3;XADD k 4-1 a 4;"
                        + "XADD k 5-1 a 5;XGROUP CREATE k g 0;XGROUP CREATE k h $;"
                        + "XREADGROUP GROUP g c COUNT 2 STREAMS k >;XREADGROUP GROUP g d COUNT 1 STREAMS k >;XDEL k 3-1"
            })
    void restore_handles_corrupted_dump_payloads_without_crashing(String commands) {
        for (String command : commands.split(";", -1)) {
            assertThat(client.send(command)).doesNotStartWith("-");
        }

        attackWith(dump());
    }

    /// The payloads are listpacks of a list, a hash, a sorted set and a hash with field TTLs; an intset; ziplists
    /// of a hash, a sorted set and a list; a zipmap; and a sorted set with scores as text.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "12020212120000000300816102c12c02f290eefe04ff021515000000020082626203f400f2052a0100000009ff",
                "10121200000004008161020101816202817802ff",
                "1114140000000400816102010181620283322e3504ff",
                "1900000000001000001e1e00000006008161020101f40000000000100000098162028178020001ff",
                "0b0e0200000003000000010002002c01",
                "0d1b1b00000016000000040000026631040276310402663204027632ff",
                "0c191900000016000000040000036f6e6505f2020374776f05f3ff",
                "0e01191900000016000000040000036f6e6505f2020374776f05f3ff",
                "0910020266310200763102663202007632ff",
                "0302016103312e350162fe"
            })
    void restore_handles_corrupted_payloads_of_other_servers_without_crashing(String valueInHex) {
        attackWith(HexFormat.of().parseHex(valueInHex));
    }

    /// Replicas receive the payload unchanged, and redis-server trusts these lengths and counts.
    @ParameterizedTest
    @CsvSource({
        "bytes of a listpack, 100c%s00000002008161020101ff, 0c, 0d",
        "elements of a listpack, 100c0c000000%s8161020101ff, ffff, 0400",
        "length behind an element, 100c0c00000002008161%s0101ff, 02, 03",
        "end of a listpack, 1201020c0c000000ffff816102%s01ff, 01, ff",
        "large element of a list, 120101%s, 0161, 00",
        "bytes of a ziplist, 0a10%s0000000d000000020000016103f2ff, 10, 11",
        "last element of a ziplist, 0a1010000000%s000000020000016103f2ff, 0d, 0a",
        "elements of a ziplist, 0a10100000000d000000%s00016103f2ff, ffff, 0300",
        "length before an element, 0a10100000000d0000000200000161%sf2ff, 03, 02",
        "long length before an element, 0a14140000000d0000000200000161fe%s000000f2ff, 03, 02",
        "elements of an intset, 0b0c02000000%s00000001000200, 02, 01",
        "order of an intset, 0b0c0200000002000000%s000200, 01, 03",
        "fields of a zipmap, 0907%s0161010062ff, fe, 02",
        "end of a zipmap, 090cfe0161010062%s63010064ff, 01, ff"
    })
    void rejects_an_inconsistent_compact_encoding(String what, String hex, String right, String wrong) {
        byte[] sound = HexFormat.of().parseHex(hex.replace("%s", right));
        byte[] damaged = HexFormat.of().parseHex(hex.replace("%s", wrong));

        assertThat(restore("k", sound)).as(what).isEqualTo("+OK");
        assertThat(restore("k", damaged)).as(what).isEqualTo(REFUSED);
    }

    /// If the deleted entry had the lower id, XTRIM MINID 2 would wrongly trim entry 5-1.
    @ParameterizedTest
    @CsvSource({"number of entries, ff020901, ff030901", "id of a deleted entry, 03010801, 03010001"})
    void restore_rejects_a_stream_with_inconsistent_metadata(String what, String right, String wrong) {
        client.send("CONFIG SET rdbcompression no");
        client.sendPipeline("XADD k 1-1 a x", "XADD k 5-1 a x", "XADD k 9-1 a x", "XDEL k 9-1");
        String sound = HexFormat.of().formatHex(dump());
        assertThat(sound).containsOnlyOnce(right);

        String reply = restore("k", HexFormat.of().parseHex(sound.replace(right, wrong)));

        assertThat(reply).as(what).isEqualTo(REFUSED);
    }

    @Test
    void a_stream_whose_last_id_is_below_its_max_deleted_id_can_be_dumped_and_restored() {
        client.sendPipeline("XADD k 1-1 a x", "XADD k 9-1 a x", "XDEL k 9-1", "XSETID k 1-1");
        assertThat(client.send("XADD k 2-1 a x")).isEqualTo("\"2-1\"");

        assertCanBeSavedAndLoaded();
    }

    @Test
    void restore_rejects_a_string_above_proto_max_bulk_len() {
        client.send("SETRANGE k 1048576 x");
        byte[] value = dump();
        client.send("CONFIG SET proto-max-bulk-len 1mb");

        assertThat(restore("other", value)).isEqualTo(REFUSED);
    }

    private void attackWith(byte[] sound) {
        assertThat(restore("k", sound)).isEqualTo("+OK");
        long emptyBytes = bytesAfterFlush();
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] damaged = damage(sound);
            StringBuilder trace = new StringBuilder(HexFormat.of().formatHex(damaged));
            try {
                String reply = restore("k", damaged);
                if (!reply.equals(REFUSED)) {
                    assertThat(reply).isEqualTo("+OK");
                    accepted++;
                    useKey(trace);
                }
                assertThat(bytesAfterFlush()).isEqualTo(emptyBytes);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + SEED + ", round " + round + ": " + trace, failure);
            }
        }
        assertThat(accepted).isBetween(1, ROUNDS - 1);
    }

    private byte[] damage(byte[] sound) {
        byte[] value = sound.clone();
        do {
            int at = random.nextInt(value.length);
            int from = random.nextInt(value.length);
            int run = Math.min(1 + random.nextInt(16), value.length - Math.max(at, from));
            switch (random.nextInt(6)) {
                case 0 -> value[at] = (byte) random.nextInt();
                case 1 -> value[at] = MARKS[random.nextInt(MARKS.length)];
                case 2 -> value[at]++;
                case 3 -> value[at]--;
                case 4 -> Arrays.fill(value, at, at + run, (byte) -random.nextInt(2));
                default -> System.arraycopy(sound, from, value, at, run);
            }
        } while (random.nextInt(3) == 0);
        return value;
    }

    /// @param trace collects each command for the failure message
    private void useKey(StringBuilder trace) {
        String type = client.send("TYPE k");
        if (type.equals("+none")) {
            return; // every hash field had expired
        }
        String all = Objects.requireNonNull(COMMANDS.get(type)) + ";COPY k other REPLACE;MEMORY USAGE k";
        String[] commands = all.split(";", -1);
        for (int i = 0; i < COMMANDS_A_ROUND; i++) {
            String command = commands[random.nextInt(commands.length)];
            trace.append(';').append(command);
            assertThat(client.send(command)).isNotEmpty();
        }
        node.advanceTime(10);
        if (client.send("EXISTS k").equals(":1")) {
            assertCanBeSavedAndLoaded();
        }
    }

    /// A value that the node can save but not load would prevent its restart and the full sync of its replicas.
    private void assertCanBeSavedAndLoaded() {
        assertThat(restore("other", dump())).isEqualTo("+OK");
        assertThat(client.send("DEBUG DIGEST-VALUE other")).isEqualTo(client.send("DEBUG DIGEST-VALUE k"));
    }

    private long bytesAfterFlush() {
        client.send("SET other v"); // FLUSHALL would keep the indexes of an empty database
        client.send("FLUSHALL SYNC");
        node.runIteration();
        node.takePropagated();
        return node.core.dataset().keyspace().memory().usedBytes();
    }

    /// The value of the key `k`, without version and checksum.
    private byte[] dump() {
        byte[] quoted = ascii(client.send("DUMP k"));
        byte[] payload = QuotedWords.split(quoted, 0, quoted.length).getFirst();
        return Arrays.copyOf(payload, payload.length - FOOTER_BYTES);
    }

    private String restore(String key, byte[] value) {
        return client.send(ascii("RESTORE"), ascii(key), ascii("0"), PayloadFooter.appendTo(value), ascii("REPLACE"));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
