package io.redisreplicaset.operator.sim.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.Optional;

/// A write that only an `Async` master has acknowledged and saved. If the set goes on without it, the operator must
/// report a loss, and that member must keep the file aside.
///
/// @param key short, so that an RDB has it uncompressed
record LonelyWrite(World world, Pod pod, long epoch, String key) {
    static final String KEPT = "lost write kept aside";

    /// Empty if the master has refused the write or the save.
    static Optional<LonelyWrite> save(World world, Pod master, long epoch, String id) {
        Probe probe = new Probe(world);
        String key = "lonely:" + id + ";";
        boolean isSaved = Probe.isOk(probe.ask(master.address(Pod.MASTER_PORT), "SET", key, "1"))
                && Probe.isOk(probe.ask(master.address(Pod.PORT), "SAVE"));
        if (!isSaved) {
            return Optional.empty();
        }
        LonelyWrite write = new LonelyWrite(world, master, epoch, key);
        // A member with an AOF restarts from that, and writes it after the reply.
        if (world.scenario().appendOnly()) {
            probe.await("the AOF lacks " + key, () -> write.isInFile("appendonlydir"));
        }
        return Optional.of(write);
    }

    /// The set must have recovered.
    void verify(SimCluster cluster) {
        Probe probe = new Probe(world);
        if (probe.ask(cluster.master().address(Pod.MASTER_PORT), "EXISTS", key).equals(new RespValue.Int(1))) {
            return;
        }
        probe.await(
                "the loss of " + key + " is not reported",
                () -> cluster.record()
                        .lastDataLoss()
                        .filter(loss -> loss.epoch() > epoch)
                        .isPresent());
        probe.await("the only copy of " + key + " is not kept aside", () -> isInFile("displaced-"));
        world.trace().add("checks", KEPT, key);
    }

    private boolean isInFile(String pathPrefix) {
        SimVolume volume = pod.volume();
        return volume.files().entrySet().stream()
                .filter(file ->
                        volume.root().relativize(file.getKey()).toString().startsWith(pathPrefix))
                .anyMatch(file -> new String(file.getValue(), ISO_8859_1).contains(key));
    }
}
