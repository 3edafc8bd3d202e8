package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.cluster.RecoveryCell.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/// Checks cells of the [RecoveryTable] on a cluster: a sample by default, and all with `make recovery-matrix`.
@Isolated("runs several sets at once itself")
final class RecoveryMatrixE2E {
    private static final String SAMPLE = String.join(
            ",",
            "async/delete-pod/two-replicas",
            "async/kill/all",
            "async-volumes/delete-pod/all",
            "quorum-volumes/kill/all");
    private static final List<RecoveryCell> CELLS =
            RecoveryTable.select(System.getProperty("rrs.recovery.cells", SAMPLE));
    private static final int CONCURRENT_SETS = Integer.getInteger("rrs.recovery.sets", 3);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private final ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_SETS);

    @AfterEach
    void awaitColumns() {
        executor.close();
    }

    @TestFactory
    List<DynamicTest> a_set_recovers_as_documented() {
        return CELLS.stream()
                .map(RecoveryCell::setup)
                .distinct()
                .flatMap(setup -> startColumn(setup).stream())
                .toList();
    }

    /// Runs the cells of one setup in the background, and returns tests that wait for their results.
    private List<DynamicTest> startColumn(Setup setup) {
        RecoveryColumn column = new RecoveryColumn(CLUSTER, setup);
        List<Runnable> checks = new ArrayList<>();
        List<DynamicTest> tests = new ArrayList<>();
        for (RecoveryCell cell : CELLS) {
            if (cell.setup() == setup) {
                FutureTask<RecoveryOutcome> check = new FutureTask<>(() -> column.check(cell));
                checks.add(check);
                tests.add(DynamicTest.dynamicTest(cell.name(), () -> {
                    try {
                        check.get();
                    } catch (ExecutionException failed) {
                        throw Objects.requireNonNull(failed.getCause());
                    }
                }));
            }
        }
        executor.execute(() -> {
            checks.forEach(Runnable::run);
            column.deleteSet();
        });
        return tests;
    }
}
