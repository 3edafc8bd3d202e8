package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The operator's activity in an interval in which an idle set is reconciled on request and then left alone.
///
/// @param maxReconciles a higher count means that the operator triggers its own reconciles
record IdleWindow(double writes, double reconciles, int maxReconciles, boolean isStatusUnchanged) {
    private static final String WRITES = "rrs_operator_writes_total";
    private static final String RECONCILES = "rrs_operator_reconcile_duration_seconds_count";
    private static final int MAX_RECONCILES_PER_SET = 4;
    private static final int MAX_WINDOWS = 3;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// Tries several windows, because one late reply from a data node causes a write. An operator that writes
    /// without cause does so in every window.
    ///
    /// @return the first window without a write
    static IdleWindow awaitSilent(KubernetesCluster cluster, UserSet set, Duration length)
            throws IOException, InterruptedException {
        List<IdleWindow> windows = new ArrayList<>();
        do {
            windows.add(watch(cluster.operator(), set, length, MAX_RECONCILES_PER_SET * cluster.setCount()));
        } while (windows.size() < MAX_WINDOWS && !windows.getLast().isSilent());
        assertThat(windows).as("windows of " + length).anyMatch(IdleWindow::isSilent);
        return windows.getLast();
    }

    private boolean isSilent() {
        return writes == 0 && isStatusUnchanged && reconciles <= maxReconciles;
    }

    private static IdleWindow watch(InstalledOperator operator, UserSet set, Duration length, int maxReconciles)
            throws IOException, InterruptedException {
        double writes = await().atMost(UserSet.TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> operator.metric(WRITES), new SteadyValue()::isMet);
        double reconciles = operator.metric(RECONCILES);
        var status = set.status();

        set.annotate("reconcile=" + System.nanoTime());
        await().pollDelay(length)
                .atMost(length.plus(UserSet.TIMEOUT))
                .until(() -> operator.metric(RECONCILES) > reconciles);

        return new IdleWindow(
                operator.metric(WRITES) - writes,
                operator.metric(RECONCILES) - reconciles,
                maxReconciles,
                set.status().equals(status));
    }
}
