package io.redisreplicaset.operator.sim.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The state that all parts of one run share.
///
/// @param directory holds the pods' volumes
record World(Timeline time, Trace trace, SimNetwork network, Scenario scenario, Path directory) {
    static World of(Timeline time, Scenario scenario, Path directory) {
        return new World(time, new Trace(time), new SimNetwork(time, scenario.tcpWindowBytes()), scenario, directory);
    }

    /// Runs a script, and throws an error with the end of the trace if a check fails. The volumes are emptied then.
    Trace run(long seed, List<SimCluster> clusters, Runnable script) throws IOException {
        Files.writeString(passwordFile(), Scenario.PASSWORD);
        try {
            script.run();
            return trace;
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure.getMessage() + "\n" + scenario + "\n" + trace.tail()
                            + "\nAgain: -Dsim.first=" + seed + " -Dsim.seeds=1",
                    failure);
        } finally {
            clusters.forEach(cluster -> cluster.pods().forEach(Pod::destroy));
        }
    }

    /// The same run, for sets of one data node.
    World withOneMember() {
        return new World(time, trace, network, scenario.withOneMember(), directory);
    }

    Path passwordFile() {
        return directory.resolve("password");
    }
}
