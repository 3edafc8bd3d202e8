package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// PUBLISH between the processes of two shards.
final class BroadcastIT {
    private static final int MESSAGES = 200;

    @Test
    void messages_from_any_node_reach_every_node_once_and_in_order(@TempDir Path directory) throws IOException {
        String[] directives = {
            "--replicaset-durability", "quorum",
            "--replicaset-quorum-timeout", "60000",
            "--replicaset-isolation-timeout", "200"
        };
        try (ShardedSet set = ShardedSet.start(directory, 2, 2, directives)) {
            set.assign("0-8191", "8192-16383");
            publishFromEachNode(set);

            set.awaitReplicas(0);
            set.elect(0, set.replica(0), true);
            publishFromEachNode(set);
        }
    }

    private static void publishFromEachNode(ShardedSet set) {
        List<Member> nodes = List.of(set.master(0), set.replica(0), set.master(1), set.replica(1));
        List<Wire> subscribers = nodes.stream().map(Member::client).toList();
        try {
            subscribers.forEach(subscriber -> subscriber.call("SUBSCRIBE", "news"));
            for (Member node : nodes) {
                publish(node);
                subscribers.forEach(subscriber -> expectMessages(subscriber, node));
            }
        } finally {
            subscribers.forEach(Wire::close);
        }
    }

    private static void publish(Member node) {
        try (Wire publisher = node.client()) {
            for (int i = 0; i < MESSAGES; i++) {
                publisher.send("PUBLISH", "news", node.port() + ":" + i);
            }
            for (int i = 0; i < MESSAGES; i++) {
                assertThat(publisher.readText()).doesNotStartWith("-");
            }
        }
    }

    private static void expectMessages(Wire subscriber, Member from) {
        for (int i = 0; i < MESSAGES; i++) {
            RespValue.Sequence message = (RespValue.Sequence) subscriber.read();
            assertThat(message.elements().getLast().asText()).isEqualTo(from.port() + ":" + i);
        }
    }
}
