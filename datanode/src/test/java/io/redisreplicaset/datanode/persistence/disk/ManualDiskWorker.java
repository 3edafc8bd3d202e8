package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/// A `DiskWorker` without a thread: queued tasks run only on `run` or `await`.
public final class ManualDiskWorker implements DiskWorker {
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    /// Simulates a hung disk: no task runs, and `await` times out immediately.
    public boolean hangs;

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void await(Work work) throws IOException {
        if (hangs) {
            throw new IOException("the disk has not answered for 10 s");
        }
        run();
        work.run();
    }

    /// Runs all queued tasks.
    public void run() {
        for (Runnable task = hangs ? null : tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    public int waiting() {
        return tasks.size();
    }
}
