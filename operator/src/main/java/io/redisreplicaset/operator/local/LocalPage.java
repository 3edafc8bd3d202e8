package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.page.PageServer;
import java.io.IOException;
import java.time.InstantSource;

/// Chooses the dashboard's port in local mode. A port conflict fails startup only if the user specified the port.
final class LocalPage {
    private static final int ANY_PORT = 0;

    private LocalPage() {}

    /// Opens the dashboard on the user's port, or on a free port if none was specified.
    ///
    /// @throws LocalRunException if the port specified by the user is in use
    static PageServer open(LocalOptions options, InstantSource clock) throws LocalRunException {
        try {
            return options.pagePort().isPresent()
                    ? new PageServer(options.pagePort().getAsInt(), clock)
                    : nearby(options, clock);
        } catch (IOException taken) {
            throw new LocalRunException(
                    "port " + options.pagePort().orElse(ANY_PORT) + " cannot be used: " + PlainReason.of(taken)
                            + "; choose another one with --page-port",
                    taken);
        }
    }

    /// Prefers `--port` + 2, so that an open browser tab still works after a restart. Falls back to any free port.
    private static PageServer nearby(LocalOptions options, InstantSource clock) throws IOException {
        int usual = options.masterPort() + 2;
        // Use --port + 2 only if it lies in the unused gap just below this replica set's node ports. Any other port
        // might be needed later by a new node or by another local replica set.
        boolean isInOwnRange = options.replicaPort() == usual - 1
                && usual < options.firstNodePort()
                && options.firstNodePort() <= options.masterPort() + LocalOptions.NODE_OFFSET;
        try {
            return new PageServer(isInOwnRange ? usual : ANY_PORT, clock);
        } catch (IOException taken) {
            return new PageServer(ANY_PORT, clock);
        }
    }
}
