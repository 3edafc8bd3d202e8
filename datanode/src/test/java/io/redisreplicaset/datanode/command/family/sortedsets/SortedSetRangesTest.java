package io.redisreplicaset.datanode.command.family.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A lexicographic range is unspecified when scores differ, but master and replicas must select the same members.
final class SortedSetRangesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZREMRANGEBYLEX z [20 (70",
                "ZRANGESTORE other z [20 (70 BYLEX",
                "ZRANGESTORE z z (70 [20 BYLEX REV LIMIT 1 9",
                "ZRANGESTORE z z [99 + BYLEX LIMIT 200 1"
            })
    void range_writes_give_the_same_data_when_master_and_replica_use_different_zset_encodings(String request) {
        EngineUnderTest master = new EngineUnderTest("zset-max-listpack-entries 0");
        ClientUnderTest client = master.client();
        for (int score = 0; score < 100; score++) {
            client.send("ZADD z " + score + " " + score);
        }
        client.send("ZADD z 0.5 99");

        assertThat(client.send(request)).startsWith(":");

        EngineUnderTest replica = new EngineUnderTest();
        master.replicateTo(replica);
        assertThat(replica.digest()).isEqualTo(master.digest());
    }
}
