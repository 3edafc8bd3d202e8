package io.redisreplicaset.operator.sim.reverted;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;

/// A simulation with random faults. Its class has a static `run(long seed, Path directory)`, or `run(long seed)` if it
/// needs no files, which throws if a check fails.
enum Simulation {
    ENGINE("sim.engine.EngineSim", true),
    SETS("sim.engine.SetsSim", true),
    LASTING_FAULTS("sim.LastingFaultSimTest", false),
    LOSS_REPORTS("sim.LossReportSimTest", false),
    OPERATOR_OUTAGES("sim.OperatorOutageSimTest", false);

    private final String type;
    private final boolean needsFiles;

    Simulation(String type, boolean needsFiles) {
        this.type = "io.redisreplicaset.operator." + type;
        this.needsFiles = needsFiles;
    }

    /// The limit of a search. Every change of the data node changes the runs with files, so their limit leaves a
    /// margin: it misses a fault that one seed in forty finds in fewer than 1 of 1,000 searches. Such a seed costs
    /// about thirty times as much as one of the failover model.
    int maxSeeds() {
        return needsFiles ? 300 : 3_000;
    }

    /// Runs a seed on the classes of `program`, and returns the first line of its failure.
    Optional<String> failure(ClassLoader program, long seed, Path directory) throws ReflectiveOperationException {
        Class<?> simulation = program.loadClass(type);
        Method run = needsFiles
                ? simulation.getDeclaredMethod("run", long.class, Path.class)
                : simulation.getDeclaredMethod("run", long.class);
        run.setAccessible(true);
        try {
            run.invoke(null, needsFiles ? new Object[] {seed, directory} : new Object[] {seed});
            return Optional.empty();
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof AssertionError failure) {
                return String.valueOf(failure.getMessage()).lines().findFirst();
            }
            throw thrown;
        }
    }
}
