package io.redisreplicaset.bench;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// From a parsed request to the bytes of its reply, through the whole engine. An operation is one request.
///
/// PING is the dispatch alone; the other commands add their work on a key that is in the processor's cache. The clock
/// is virtual: a real node also reads the time once for each request.
public class DispatchBenchmark extends PartBenchmark {
    /// So often the list is deleted, which would else outgrow the memory.
    private static final int BURSTS_A_LIST = 1 << 16;

    @Param({"PING", "GET key", "SET key VALUE", "INCR counter", "LPUSH list VALUE", "RPUSH list VALUE"})
    public String command;

    private final Memory memory = Memory.reserve(MEMORY_BYTES);
    private final EngineUnderTest node = EngineUnderTest.withoutHistory(memory);
    private final ClientUnderTest caller = node.client();
    private Request request;
    private int bursts;

    @Setup
    public void prepare() {
        request = request(command);
        caller.send("SET", "key", "x".repeat(64));
    }

    @TearDown
    public void close() {
        String errors = caller.send("INFO errorstats");
        memory.close();
        if (errors.contains("errorstat_")) {
            throw new IllegalStateException("refusals were measured: " + errors);
        }
    }

    @Benchmark
    @OperationsPerInvocation(PIPELINE)
    public byte[] run() {
        if (++bursts % BURSTS_A_LIST == 0) {
            caller.send("LTRIM list 1 0");
        }
        Client client = caller.client();
        node.engine.beginBurst(client);
        for (int i = 0; i < PIPELINE; i++) {
            node.engine.run(client, request);
        }
        node.engine.endBurst(client);
        return caller.connection.takeSent();
    }
}
