package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.engine.port.Certificates;

/// The values by which clients and the operator recognize this process: run id, start time and TLS certificates.
public final class NodeIdentity {
    private final String runId;
    private final long startedMillis;
    private Certificates certificates = Certificates.NONE;

    public NodeIdentity(String runId, long startedMillis) {
        this.runId = runId;
        this.startedMillis = startedMillis;
    }

    /// The `run_id` of INFO: 40 hex digits, new at each start.
    public String runId() {
        return runId;
    }

    public long startedMillis() {
        return startedMillis;
    }

    public Certificates certificates() {
        return certificates;
    }

    public void certificates(Certificates inUse) {
        certificates = inUse;
    }
}
