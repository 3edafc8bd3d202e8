package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.torture.Fault.Capability;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/// The network, mount and PID namespaces that `config/torture/run` created for this process. They isolate faults from
/// the machine, and end with this process.
///
/// Without root there are no namespaces. `RRS_TORTURE_BEARS` lists the capabilities that are available.
///
/// @param work the working directory
record Sandbox(Path work, Set<Capability> offers) {
    private static final int PORTS = 200;
    private static final int FIRST_PORT = 20_000;

    static Sandbox ofThisProcess() {
        String offered = System.getenv().getOrDefault("RRS_TORTURE_BEARS", "");
        Set<Capability> offers = EnumSet.of(Capability.NOTHING);
        Arrays.stream(Capability.values())
                .filter(need -> Arrays.asList(offered.split(" ")).contains(need.name()))
                .forEach(offers::add);
        return new Sandbox(Path.of(System.getenv().getOrDefault("RRS_TORTURE_WORK", "target/torture")), offers);
    }

    /// The first port of the range for one set.
    int portsOf(int lane) {
        return offers.contains(Capability.LINKS) ? FIRST_PORT + lane * PORTS : FreePorts.findConsecutive(PORTS);
    }

    /// Describes the faults that this machine cannot inject; empty if it supports all.
    String lacks() {
        return EnumSet.complementOf(EnumSet.copyOf(offers)).stream()
                .filter(need -> need != Capability.CLUSTER)
                .map(Capability::words)
                .collect(Collectors.joining(", "));
    }

    static Path program(String fromRoot) {
        return CommittedFile.repository().resolve(fromRoot);
    }
}
