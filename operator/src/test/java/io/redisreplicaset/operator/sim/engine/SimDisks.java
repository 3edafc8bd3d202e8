package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.persistence.disk.SnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/// The disk threads and snapshot threads of one process, as events that each take a random time.
final class SimDisks implements Disks {
    private final SimProcess process;
    private final Pod pod;

    SimDisks(SimProcess process, Pod pod) {
        this.process = process;
        this.pod = pod;
    }

    @Override
    public Volume volume(Executor closer) {
        return pod.volume();
    }

    @Override
    public DiskWorker newWorker(String name) {
        return new Worker();
    }

    @Override
    public SnapshotExecutor newSnapshotExecutor() {
        return new SnapshotWorker();
    }

    private class Worker implements DiskWorker {
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private boolean isScheduled;
        private long pauseNanos;

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            schedule();
        }

        void executeFirst(Runnable task) {
            tasks.addFirst(task);
        }

        void delayNextTask(long nanos) {
            pauseNanos += nanos;
        }

        private void schedule() {
            if (isScheduled || tasks.isEmpty()) {
                return;
            }
            isScheduled = true;
            process.inBackground(pod.diskLatency() + pauseNanos, () -> {
                if (!tasks.isEmpty()) {
                    tasks.remove().run();
                }
                isScheduled = false;
                schedule();
            });
            pauseNanos = 0;
        }

        /// The main thread blocks meanwhile, so this takes no virtual time.
        void finishTasks() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }

        @Override
        public void await(Work work) throws IOException {
            finishTasks();
            work.run();
        }
    }

    /// Runs one step of a job per event, so that commands run between the steps.
    private final class SnapshotWorker extends Worker implements SnapshotExecutor {
        @Override
        public boolean begin(Job job) {
            execute(() -> step(job));
            return true;
        }

        private void step(Job job) {
            if (job.step()) {
                executeFirst(() -> step(job));
            }
        }

        @Override
        public void await(long nanos) {
            finishTasks();
        }

        @Override
        public void pause(long nanos) {
            delayNextTask(nanos);
        }

        @Override
        public void yieldCpu() {}
    }
}
