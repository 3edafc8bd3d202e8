package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.coordinator.MonotonicClock;
import io.redisreplicaset.operator.page.PageServer;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// One run of `rrs local`, from reading the manifest until the last node exits. One thread calls [#run]; any thread may
/// call [#stop].
final class LocalRun {
    /// How often the manifest is polled and the display refreshed.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final LocalOptions options;
    private final Display display;
    private final MonotonicClock clock;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    LocalRun(LocalOptions options, Display display, MonotonicClock clock) {
        this.options = options;
        this.display = display;
        this.clock = clock;
    }

    /// Runs the set until it is stopped or standard output is closed.
    ///
    /// @throws LocalRunException if startup fails or the output pipe breaks; no node is left running
    void run() throws LocalRunException, InterruptedException {
        try {
            new LocalPorts(options).check();
            SpecFile file = new SpecFile(options.file(), display::printLine);
            HasMetadata first = file.first();
            try (LocalDirectory directory = LocalDirectory.open(
                            options.directory(), first.getMetadata().getName());
                    LocalWorkload workload = open(first, directory);
                    PageServer page = LocalPage.open(options, clock)) {
                run(file, workload, page);
            }
        } finally {
            stopped.countDown();
        }
    }

    private LocalWorkload open(HasMetadata resource, LocalDirectory directory)
            throws LocalRunException, InterruptedException {
        LocalWorkload.Context context = new LocalWorkload.Context(options, directory, display, clock, stopping);
        if (resource instanceof RedisShardedSet sharded) {
            return ShardedWorkload.open(context, sharded);
        }
        LocalSet.Owner owner = new LocalSet.Owner(display::event, () -> {}, () -> 1, UnaryOperator.identity());
        return ReplicaSetWorkload.open(context, (RedisReplicaSet) resource, owner);
    }

    private void run(SpecFile file, LocalWorkload workload, PageServer page)
            throws LocalRunException, InterruptedException {
        try (NodeFaults faults = new NodeFaults(workload)) {
            page.show(workload.dashboard(faults));
            display.printBanner(workload.banner(page.address()));
            supervise(file, workload);
        } finally {
            display.end();
            LocalStop.stop(workload.sets(), display::printLine);
        }
    }

    private void supervise(SpecFile file, LocalWorkload workload) throws LocalRunException, InterruptedException {
        // Show the initial state, before the first reconcile.
        workload.show();
        workload.start();
        try {
            while (!stopping.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                switch (file.read()) {
                    case SpecFile.Reading.Same() -> {}
                    case SpecFile.Reading.Refused(String why) -> workload.emit(Action.emit(Reason.SPEC_REJECTED, why));
                    case SpecFile.Reading.Applied(HasMetadata resource) -> workload.apply(resource);
                }
                workload.show();
                if (display.isBroken()) {
                    throw new LocalRunException("standard output was closed; the set was stopped");
                }
                workload.checkAlive();
            }
        } finally {
            workload.stopReconciling();
        }
    }

    /// Stops the run and waits for the shutdown to complete.
    void stop() {
        stopping.countDown();
        try {
            stopped.await();
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }
}
