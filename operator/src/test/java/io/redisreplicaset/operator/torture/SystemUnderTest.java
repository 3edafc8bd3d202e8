package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.util.List;

/// The system into which faults are injected. Clients use it as an application would: through the master's endpoint or
/// a node's name, with ordinary commands. Thread-safe.
interface SystemUnderTest extends SetAccess, AutoCloseable {
    /// Starts the system without waiting for it to become healthy.
    void start() throws IOException;

    /// The nodes that are still recovering from a kill. Another kill now would leave the set unable to prove which
    /// writes were acknowledged.
    List<String> recovering();

    /// Whether all nodes are running, replicating and voting.
    boolean isHealthy();

    /// Approves data loss, as an administrator would, if the set reports that it is blocked without it.
    ///
    /// @return whether the set asked for approval and received it
    boolean approveDataLoss() throws IOException;

    boolean supports(Fault fault);

    /// @param nodes the nodes to inject the fault into
    void begin(Event event, List<String> nodes) throws IOException;

    /// Removes the fault.
    void end(Event event, List<String> nodes) throws IOException;

    /// Describes the system's latest status, for a report.
    String describeStatus();

    /// Stops the system immediately, and removes everything except its logs.
    @Override
    void close();
}
