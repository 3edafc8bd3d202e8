package io.redisreplicaset.datanode.wire;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.testing.GrowingPoll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;

/// A set in which every node listens on a `replicaset-master-port`, which routes clients to the master.
final class MasterPortSet implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    final MemberSet set;
    final List<Integer> ports = new ArrayList<>();

    MasterPortSet(Path directory, int nodes, String... directives) throws IOException {
        this(directory, nodes, List.of(), directives);
    }

    MasterPortSet(Path directory, int nodes, List<String> jvmOptions, String... directives) throws IOException {
        set = MemberSet.start(directory, 0, jvmOptions);
        for (int i = 0; i < nodes; i++) {
            ports.add(PeerServer.freePort());
            List<String> all = new ArrayList<>(Arrays.asList(directives));
            all.addAll(List.of("--replicaset-master-port", Integer.toString(ports.getLast())));
            set.add(directory, all.toArray(String[]::new));
        }
    }

    Wire client(int node) {
        return new Wire(ports.get(node));
    }

    Jedis jedis(int node) {
        return new Jedis("127.0.0.1", ports.get(node), (int) TIMEOUT.toMillis());
    }

    int proxiedClients(int node) {
        try (Wire direct = set.node(node).client()) {
            return direct.callText("INFO", "replicaset")
                    .lines()
                    .filter(line -> line.startsWith("clients_on_their_way_to_the_master:"))
                    .mapToInt(line -> Integer.parseInt(line.substring(line.indexOf(':') + 1)))
                    .sum();
        }
    }

    /// Runs the first steps of a switchover: pauses writes and waits until the target has caught up.
    void holdWrites(int master, int target) {
        set.node(master).pause(60_000);
        Awaitility.await("the target has what the master has")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(new GrowingPoll(1))
                .until(() -> {
                    Status status = set.node(master).status();
                    return set.node(target).number("offset") == status.number("offset")
                            && status.number("committedOffset") == status.number("offset");
                });
    }

    @Override
    public void close() {
        set.close();
    }
}
