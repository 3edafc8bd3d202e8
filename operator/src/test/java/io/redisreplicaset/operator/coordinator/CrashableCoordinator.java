package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// One coordinator of a [RealSet], with its own thread and clock. A test can make it crash at a chosen point.
final class CrashableCoordinator extends FakeRuntime {
    private static final SetIntent DURING_FOREIGN_ATTEMPT = intentWith(Duration.ofMillis(600));

    private final String id;
    private final RealSet set;
    private final MonotonicClock clock = new MonotonicClock();
    private final Semaphore wakes = new Semaphore(0);
    private final SetCoordinator coordinator;
    private final Thread thread;
    private volatile boolean isDead;
    private final AtomicInteger savesToLive = new AtomicInteger(Integer.MAX_VALUE);
    private volatile boolean diesBeforeItSaves;
    final List<FailoverTimeline> timelines = new CopyOnWriteArrayList<>();

    /// What the next read of the record returns, as if the coordinator had stalled since.
    final AtomicReference<Optional<SetRecord>> lateRecord = new AtomicReference<>(Optional.empty());

    /// Runs on the coordinator's thread after each stored record; while it blocks, the coordinator is stalled.
    volatile Consumer<SetRecord> afterSave = _ -> {};

    CrashableCoordinator(String id, RealSet set) {
        this.id = id;
        this.set = set;
        this.intent = intentWith(RealNode.DETECTION_TIMEOUT);
        this.coordinator = new SetCoordinator(id, this, clock, wakes::release);
        this.thread = Thread.ofPlatform().daemon().name(id).unstarted(this::run);
    }

    /// A coordinator waits one detection timeout for another coordinator's election. A short timeout saves the tests
    /// that wait, and cannot cause a failover, because one is already running.
    @Override
    public SetIntent intent() {
        boolean isForeign = set.store
                .record()
                .attempt()
                .filter(open -> !open.coordinator().equals(id))
                .isPresent();
        return isForeign ? DURING_FOREIGN_ATTEMPT : super.intent();
    }

    private static SetIntent intentWith(Duration detectionTimeout) {
        SetIntent usual = ViewFixture.intent(3);
        return new SetIntent(
                usual.setName(),
                usual.replicas(),
                Durability.ASYNC,
                usual.writeQuorum(),
                usual.topology(),
                detectionTimeout,
                usual.busyTimeout(),
                usual.disks(),
                true,
                false,
                usual.revision(),
                usual.switchoverTo(),
                usual.allowDataLoss(),
                usual.acceptDataLossAfter(),
                false,
                MaintenanceIntent.DEFAULT,
                false,
                false,
                false,
                WriteFence.NONE,
                Optional.empty());
    }

    CrashableCoordinator start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (!isDead) {
                long millis = Math.clamp(
                        Duration.between(clock.instant(), coordinator.reconcile())
                                .toMillis(),
                        1,
                        100);
                boolean _ = wakes.tryAcquire(millis, TimeUnit.MILLISECONDS);
                wakes.drainPermits();
            }
        } catch (InterruptedException | Death ended) {
            // The thread ends, which simulates a crash of the coordinator's process.
        }
    }

    /// Makes the coordinator crash at the given save of the record, counted from now.
    ///
    /// @param beforeTheLast whether it crashes before that save reaches the store
    void dieAtSave(int number, boolean beforeTheLast) {
        diesBeforeItSaves = beforeTheLast;
        savesToLive.set(number);
    }

    /// Stops the coordinator immediately, as a crash would.
    void die() throws InterruptedException {
        isDead = true;
        coordinator.close();
        thread.interrupt();
        thread.join();
    }

    void awaitDeath() throws InterruptedException {
        thread.join();
    }

    void drain() {
        coordinator.drain();
    }

    void awaitDrained() throws InterruptedException {
        coordinator.awaitDrained(clock.instant().plusSeconds(60));
    }

    @Override
    public SetRecord record() {
        return lateRecord.getAndSet(Optional.empty()).orElseGet(set.store::record);
    }

    @Override
    public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
        boolean isLast = savesToLive.decrementAndGet() == 0;
        if (isLast && diesBeforeItSaves) {
            endHere();
        }
        Optional<SetRecord> saved = set.store.save(expectedVersion, record);
        if (isLast) {
            endHere();
        }
        saved.ifPresent(afterSave);
        return saved;
    }

    @Override
    public void recordTimeline(FailoverTimeline timeline) {
        timelines.add(timeline);
    }

    private void endHere() {
        isDead = true;
        coordinator.close();
        throw new Death();
    }

    @Override
    public List<RuntimeNode> nodes() {
        return set.runtimeNodes();
    }

    @Override
    public void label(String node, NodeRole role) {
        set.label(node, role);
    }

    @Override
    public String setId() {
        return RealSet.ID;
    }

    private static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
