package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.page.PageServer;
import java.io.IOException;
import java.time.InstantSource;

/// Finds the page of a local set its port. Unless the user names one, a set never fails to start for its page's sake.
final class LocalPage {
    private static final int ANY_PORT = 0;

    private LocalPage() {}

    /// @throws LocalProblem the port that the user named is taken
    static PageServer open(LocalOptions options, InstantSource clock) throws LocalProblem {
        try {
            return options.pagePort().isPresent()
                    ? new PageServer(options.pagePort().getAsInt(), clock)
                    : nearby(options, clock);
        } catch (IOException taken) {
            throw new LocalProblem(
                    "port " + options.pagePort().orElse(ANY_PORT) + " cannot be used: " + PlainReason.of(taken)
                            + "; choose another one with --page-port",
                    taken);
        }
    }

    /// The same one at each start where that can be had, so that an open tab finds the set again.
    private static PageServer nearby(LocalOptions options, InstantSource clock) throws IOException {
        int usual = options.masterPort() + 2;
        // Beyond that range it may be the port of a node to come, or of a set beside this one.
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
