package io.redisreplicaset.operator.sim.engine;

import java.nio.file.Path;

/// The state that all parts of one run share.
///
/// @param directory holds the pods' volumes
record World(Timeline time, Trace trace, SimNetwork network, Scenario scenario, Path directory) {
    static World of(long seed, Path directory) {
        Timeline time = new Timeline(seed);
        Scenario scenario = Scenario.of(seed, time);
        return new World(time, new Trace(time), new SimNetwork(time, scenario.tcpWindowBytes()), scenario, directory);
    }

    Path passwordFile() {
        return directory.resolve("password");
    }
}
