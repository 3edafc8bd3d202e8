package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After a failover all clients reconnect at once. With one accept per event-loop iteration, the last client would wait
/// as many busy iterations as there are clients.
final class ManyConnectionsIT {
    @Test
    void all_pending_connections_are_accepted_in_one_iteration(@TempDir Path directory) throws IOException {
        try (Server node = Program.NODE.start(directory, "node", "--io-threads", "1")) {
            node.signal("STOP");
            List<Wire> clients = Stream.generate(node::wire).limit(100).toList();
            clients.getFirst().sendText("INFO clients\r\n");

            node.signal("CONT");

            assertThat(clients.getFirst().readText()).contains("connected_clients:100");
            clients.forEach(Wire::close);
        }
    }
}
