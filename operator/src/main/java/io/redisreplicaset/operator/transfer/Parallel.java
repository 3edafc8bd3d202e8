package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/// Runs one blocking step for several shards or data nodes at once.
public final class Parallel {
    /// The step for one of them.
    public interface Step {
        void run(int index) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /// Waits for the steps in order, up to the first that has failed. Closing their connections then ends those that
    /// still run.
    public static void run(Executor executor, int count, Step step) throws IOException, InterruptedException {
        List<FutureTask<?>> tasks = IntStream.range(0, count)
                .<FutureTask<?>>mapToObj(index -> new FutureTask<>(() -> {
                    step.run(index);
                    return index;
                }))
                .toList();
        tasks.forEach(executor::execute);
        try {
            for (FutureTask<?> task : tasks) {
                task.get();
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed);
        }
    }
}
