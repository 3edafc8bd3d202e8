package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.SetAccess.NodeIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// One section of an INFO reply.
record Info(String lines) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    static Info of(NodeConnection connection, String section) throws IOException {
        RespReply reply = connection.call(TIMEOUT, List.of("INFO", section));
        if (reply instanceof RespReply.Bulk(String lines)) {
            return new Info(lines);
        }
        throw new IOException("INFO was answered with " + reply);
    }

    /// Parses the node's name, role and epoch from the `replicaset` section.
    NodeIdentity answerer() {
        String epoch = value("epoch");
        return new NodeIdentity(
                value("node_name"), value("set_role").equals("master"), epoch.isEmpty() ? 0 : Long.parseLong(epoch));
    }

    /// Returns a field's value, or an empty string if the field is missing.
    String value(String name) {
        return lines.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }
}
