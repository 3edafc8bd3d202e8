package io.redisreplicaset.operator.sim;

import java.util.HashMap;
import java.util.Map;

/// Writes periodically to every data node that is a master, whether or not a label names it.
final class MasterProbe {
    static final long PERIOD = 400 * VirtualTime.MS;

    private final Sim sim;
    private final Map<String, ScriptedClient> clients = new HashMap<>();
    private boolean isStopped;

    MasterProbe(Sim sim) {
        this.sim = sim;
    }

    void begin() {
        if (!isStopped) {
            sim.cluster().processes().stream().filter(NodeProcess::isMaster).forEach(this::write);
            sim.time().after(PERIOD, this::begin);
        }
    }

    void stop() {
        isStopped = true;
    }

    /// A simulated data node may refuse a write before it answers an earlier one, so nothing is pipelined.
    private void write(NodeProcess master) {
        String mastership = master.runId() + master.data().end().epoch();
        clients.compute(
                        mastership,
                        (_, known) -> known == null || !known.isIdle() ? new ScriptedClient(sim, master.pod()) : known)
                .write();
    }
}
