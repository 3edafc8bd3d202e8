package io.redisreplicaset.bench;

import io.redisreplicaset.datanode.resp.Request;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// How all parts are measured, unless the command line says otherwise: nanoseconds for one operation, on one thread.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public abstract class PartBenchmark {
    /// Requests that a client sends at once.
    static final int PIPELINE = 16;

    static final long MEMORY_BYTES = 1L << 30;

    /// @param line space-separated arguments, where `VALUE` stands for 64 bytes
    static Request request(String line) {
        return Request.of(line.replace("VALUE", "x".repeat(64)).split(" ", -1));
    }
}
