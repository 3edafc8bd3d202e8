package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.NodeLog;
import io.redisreplicaset.datanode.linux.UnixDatagram;
import java.io.IOException;

/// `supervised systemd` and `auto`: tells a unit of `Type=notify` that the node is ready, and that it stops. See
/// sd_notify(3).
///
/// @param socket where systemd listens; empty where nobody is told
record Systemd(String socket) {
    private static final String VARIABLE = "NOTIFY_SOCKET";

    static Systemd of(Settings settings) {
        boolean isWanted = !settings.get(Directives.SUPERVISED).equals("no");
        return new Systemd(isWanted ? System.getenv().getOrDefault(VARIABLE, "") : "");
    }

    /// Then the node stays in the foreground, whatever `daemonize` says: systemd listens to this process alone.
    boolean supervises() {
        return !socket.isEmpty();
    }

    /// The data is loaded.
    void ready(Settings settings, NodeLog log) {
        if (!supervises() && settings.get(Directives.SUPERVISED).equals("systemd")) {
            log.warning("supervised systemd: wanted " + VARIABLE + " in the environment, got none. Nobody is told");
        }
        tell("READY=1\n", log);
    }

    void stopping(NodeLog log) {
        tell("STOPPING=1\n", log);
    }

    private void tell(String state, NodeLog log) {
        if (supervises()) {
            try {
                UnixDatagram.send(socket, state);
            } catch (IOException refused) {
                log.warning("Can't tell systemd " + state.strip() + " at " + socket + ": " + refused.getMessage());
            }
        }
    }
}
