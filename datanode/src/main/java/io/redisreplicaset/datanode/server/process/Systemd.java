package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.linux.UnixDatagram;
import java.io.IOException;

/// Implements `supervised systemd` and `auto`: sends READY and STOPPING notifications for a `Type=notify` unit. See
/// sd_notify(3).
///
/// @param socket systemd's notification socket; empty if notifications are off
public record Systemd(String socket) {
    private static final String VARIABLE = "NOTIFY_SOCKET";

    public static Systemd of(Settings settings) {
        boolean isWanted = !settings.get(Directives.SUPERVISED).equals("no");
        return new Systemd(isWanted ? System.getenv().getOrDefault(VARIABLE, "") : "");
    }

    /// Whether systemd supervises the node. If so, `daemonize` is ignored, because systemd accepts notifications only
    /// from this process.
    public boolean supervises() {
        return !socket.isEmpty();
    }

    /// Notifies systemd that the data is loaded and the node is ready.
    public void ready(Settings settings, NodeLog log) {
        if (!supervises() && settings.get(Directives.SUPERVISED).equals("systemd")) {
            log.warning("supervised systemd: expected " + VARIABLE
                    + " in the environment, got none. Readiness will not be reported to systemd");
        }
        sendState("READY=1\n", log);
    }

    public void stopping(NodeLog log) {
        sendState("STOPPING=1\n", log);
    }

    private void sendState(String state, NodeLog log) {
        if (supervises()) {
            try {
                UnixDatagram.send(socket, state);
            } catch (IOException refused) {
                log.warning("Can't send " + state.strip() + " to systemd at " + socket + ": " + refused.getMessage());
            }
        }
    }
}
