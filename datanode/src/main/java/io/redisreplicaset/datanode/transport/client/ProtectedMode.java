package io.redisreplicaset.datanode.transport.client;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.text.Ascii;

/// Implements `protected-mode`: a server without a password accepts only local connections.
public final class ProtectedMode {
    static final byte[] REFUSAL = Ascii.bytes(
            "-DENIED Redis is running in protected mode because protected mode is enabled and no password is set"
                    + " for the default user. Connect from this machine, set a password with CONFIG SET requirepass,"
                    + " or turn it off with CONFIG SET protected-mode no.\r\n");

    private ProtectedMode() {}

    public static boolean refuses(Sessions sessions) {
        return sessions.settings().isOn(Directives.PROTECTED_MODE)
                && sessions.access().defaultNeedsNoPassword();
    }
}
