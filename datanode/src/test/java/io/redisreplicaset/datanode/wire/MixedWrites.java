package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// Writes values of every type, with the commands of Redis 6.2.
final class MixedWrites {
    /// Write templates: `#` is the round number and `%` is that number modulo 3. Several depend on randomness or
    /// the clock, so a replica must apply their effects instead of evaluating them again.
    private static final List<String> WRITES = """
            SET text% # EX 100000
            INCRBYFLOAT fraction 0.25
            RPUSH list% a# b# c#
            BLMOVE list% moved LEFT RIGHT 0
            SADD set% a# b# c# #
            SPOP set% 2
            SADD numbers #
            HSET hash% field# #
            HINCRBYFLOAT hash% sum 0.5
            ZADD zset% # a# 0.5 b#
            BZPOPMIN zset% 0
            EXPIRE zset% 100000
            XADD stream MAXLEN ~ 150 * field #
            XREADGROUP GROUP group reader% STREAMS stream >
            SETBIT bits # 1
            GEOADD places 1% 4% place#
            EVAL redis.call('set','time',redis.call('time')[2]) 0
            """.lines().toList();

    private int round;

    /// Creates the consumer group that the writes need, and a function if the server has functions.
    static void prepare(Server server) {
        try (Wire client = server.wire()) {
            client.callText("XGROUP", "CREATE", "stream", "group", "0", "MKSTREAM");
            client.callText(
                    "FUNCTION",
                    "LOAD",
                    "#!lua name=library\nredis.register_function('seven', function() return 7 end)");
        }
    }

    void write(Server server, int rounds) {
        write(server, rounds, WRITES);
    }

    /// @param templates in the format of [#WRITES]
    void write(Server server, int rounds, List<String> templates) {
        try (Wire client = server.wire()) {
            for (int i = 0; i < rounds; i++, round++) {
                for (String line : templates) {
                    client.send(line.replace("#", "" + round)
                            .replace("%", "" + round % 3)
                            .split(" ", -1));
                }
                for (String line : templates) {
                    assertThat(client.readText()).as(line).doesNotStartWith("-");
                }
            }
        }
    }
}
