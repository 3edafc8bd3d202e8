package io.redisreplicaset.operator.sim.engine;

import java.nio.file.Path;

/// What all parts of one run share.
///
/// @param directory holds the pods' volumes
record World(Timeline time, Trace trace, SimNetwork network, Scenario scenario, Path directory) {
    static World of(long seed, Path directory) {
        Timeline time = new Timeline(seed);
        return new World(time, new Trace(time), new SimNetwork(time), Scenario.of(seed, time), directory);
    }

    Path passwordFile() {
        return directory.resolve("password");
    }
}
