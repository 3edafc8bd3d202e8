package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.testing.TestSeed;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// COPY of random collections that span many hash buckets and several tree levels.
final class LargeCopyTest {
    private static final int ELEMENTS = 2000;
    private static final int MAX_LIMIT_STEP = 100_000;

    /// The commands that change one element. `#` is its number, `?` a random number, and `$` a padding.
    enum Type {
        SET("SADD KEY #$", "SREM KEY #$"),
        HASH("HSET KEY # ?$", "HDEL KEY #"),
        HASH_WITH_SOME_TTLS("HSET KEY # $ plain# $; HEXPIRE KEY 1000? FIELDS 1 #", "HDEL KEY # plain#"),
        HASH_WITH_ALL_TTLS("HSET KEY # $; HEXPIRE KEY 1000? FIELDS 1 #", "HDEL KEY #"),
        SORTED_SET("ZADD KEY ? #$", "ZREM KEY #$"),
        LIST("LPUSH KEY #$; RPUSH KEY ?", "LPOP KEY; RPOP KEY"),
        IDEMPOTENT_STREAM("XADD KEY IDMP p? #$ * f v", "XTRIM KEY MAXLEN 1500"),
        STREAM(
                "XADD KEY #-1 f $; XREADGROUP GROUP a c? STREAMS KEY >; XREADGROUP GROUP b c STREAMS KEY >",
                "XDEL KEY #-1; XACK KEY a #-1");

        private final String add;
        private final String remove;

        Type(String add, String remove) {
            this.add = add;
            this.remove = remove;
        }
    }

    private final long seed = TestSeed.next();
    private final Random random = new Random(seed);
    private final Memory memory = Memory.reserve(256L << 20);
    private final ClientUnderTest client = EngineUnderTest.on(
                    memory, "enable-debug-command yes", "list-max-listpack-size 3", "stream-node-max-entries 2")
            .client();

    @AfterEach
    void releaseMemory() {
        memory.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_copy_and_its_source_stay_equal_under_the_same_commands(Type type) {
        fill(type);

        assertThat(client.send("COPY source copy")).isEqualTo(":1");

        assertThat(contents(type, "copy")).as("seed %d", seed).isEqualTo(contents(type, "source"));
        for (int i = 1; i <= ELEMENTS; i++) {
            String change = random.nextInt(3) == 0 ? commands(type.add, ELEMENTS + i) : commands(type.remove, i);
            assertThat(send(change, "copy")).as("seed %d", seed).isEqualTo(send(change, "source"));
        }
        assertThat(contents(type, "copy")).as("seed %d", seed).isEqualTo(contents(type, "source"));
    }

    @ParameterizedTest
    @EnumSource
    void a_copy_that_runs_out_of_memory_changes_neither_key_and_leaks_no_memory(Type type) {
        fill(type);
        client.send("SET copy old");
        String contents = contents(type, "source");
        long used = memory.usedBytes();

        int refusals = 0;
        for (long limit = used; !copiesWithin(limit); limit += random.nextInt(MAX_LIMIT_STEP)) {
            assertThat(memory.usedBytes()).as("seed %d", seed).isEqualTo(used);
            assertThat(client.send("GET copy")).contains("old");
            refusals++;
        }

        assertThat(refusals).as("seed %d", seed).isGreaterThan(1);
        assertThat(contents(type, "source")).as("seed %d", seed).isEqualTo(contents);
        assertThat(contents(type, "copy")).as("seed %d", seed).isEqualTo(contents);
    }

    /// The guard ignores the requested size, so that the copy starts and is refused on its way.
    private boolean copiesWithin(long limit) {
        memory.guard(_ -> memory.usedBytes() <= limit);
        String reply = client.send("COPY source copy REPLACE");
        memory.guard(_ -> true);
        assertThat(reply).as("seed %d", seed).matches(":1|-OOM.*");
        return reply.equals(":1");
    }

    private void fill(Type type) {
        if (type == Type.STREAM) {
            send("XGROUP CREATE KEY a 0 MKSTREAM; XGROUP CREATE KEY b 0", "source");
        }
        for (int i = 1; i <= ELEMENTS; i++) {
            send(commands(type.add, i), "source");
            if (random.nextInt(5) == 0) {
                send(commands(type.remove, 1 + random.nextInt(i)), "source");
            }
        }
    }

    private String commands(String template, int element) {
        return template.replace("#", Integer.toString(element))
                .replace("?", Integer.toString(random.nextInt(50)))
                .replace("$", "x".repeat(1 + element % 500));
    }

    private String send(String commands, String key) {
        StringBuilder replies = new StringBuilder();
        for (String command : commands.replace("KEY", key).split("; ", -1)) {
            String reply = client.send(command);
            assertThat(reply).as(command).doesNotStartWith("-");
            replies.append(reply.replace(key, "KEY"));
        }
        return replies.toString();
    }

    /// The digest, and what it may omit: counts, ranks, TTLs and consumer groups.
    private String contents(Type type, String key) {
        String details = switch (type) {
            case SET -> "SCARD KEY";
            case HASH, HASH_WITH_SOME_TTLS, HASH_WITH_ALL_TTLS ->
                IntStream.rangeClosed(1, ELEMENTS)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(" ", "HLEN KEY; HPEXPIRETIME KEY FIELDS " + ELEMENTS + " ", ""));
            case SORTED_SET -> "ZCOUNT KEY 10 40; ZREVRANGE KEY 100 -100";
            case LIST -> "LLEN KEY; LRANGE KEY -900 -800";
            case STREAM, IDEMPOTENT_STREAM -> "XINFO STREAM KEY FULL COUNT 0";
        };
        return send("DEBUG DIGEST-VALUE KEY; " + details, key);
    }
}
