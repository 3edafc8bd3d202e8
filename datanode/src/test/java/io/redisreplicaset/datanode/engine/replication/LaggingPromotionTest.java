package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A replica lags at one failover, and becomes master at the next.
final class LaggingPromotionTest {
    private final WiredNode second;
    private final WiredNode third;
    private final WiredLinks links = new WiredLinks();
    private final String firstId;
    private final long fork;

    LaggingPromotionTest(@TempDir Path directory) {
        WiredNode first = WiredNode.member(directory, "cache-0", "hz 10");
        second = WiredNode.member(directory, "cache-1", "hz 10");
        third = WiredNode.member(directory, "cache-2", "hz 10");
        first.promote(1, second.status("nodeId"), third.status("nodeId"));
        Link fast = links.follow(second, first, 1);
        links.follow(third, first, 1);
        first.client().sendPipeline("SET k v");
        first.runUntilIdle();
        WiredLinks.carry(fast);
        firstId = first.info("master_replid");
        fork = second.offset() + 1;
    }

    private void failOverTwice(UnaryOperator<String> requestsOfThird) {
        assertThat(third.offset()).isLessThan(second.offset());
        third.coordinatorCommand("FENCE set-1 2 me");
        second.promote(2, third.status("nodeId"));
        links.follow(third, second, 2, requestsOfThird);
        assertThat(third.offset()).isEqualTo(second.offset());
        third.promote(3, second.status("nodeId"));
        links.follow(second, third, 3);
    }

    private String psyncWithFirstId(long from) {
        ClientUnderTest client = third.client();
        client.send("REPLCONF capa eof capa psync2");
        long before = Long.parseLong(third.info("sync_partial_ok"));
        client.sendPipeline("PSYNC " + firstId + " " + from);
        return Long.parseLong(third.info("sync_partial_ok")) > before ? "partial" : "full";
    }

    @Test
    void the_new_master_continues_the_first_stream_up_to_its_real_fork() {
        failOverTwice(UnaryOperator.identity());

        assertThat(psyncWithFirstId(fork)).isEqualTo("partial");
        assertThat(psyncWithFirstId(fork + 1)).isEqualTo("full");
    }

    @Test
    void a_replica_without_the_capability_resumes_but_learns_no_forks() {
        failOverTwice(request -> request.replace(" capa replicaset-forks", ""));

        assertThat(second.info("sync_full")).isEqualTo("0");
        assertThat(psyncWithFirstId(fork)).isEqualTo("full");
    }
}
