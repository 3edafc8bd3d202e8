package io.redisreplicaset.datanode.script;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.lua.Meter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// A script engine with a fake server that returns canned replies and kills scripts that run too long.
final class ScriptUnderTest implements ScriptHost {
    private static final int MAX_KILL_CHECKS = 2_000;

    final List<String> called = new ArrayList<>();
    final ScriptEngine engine;

    /// The RESP-encoded reply to the script's next command.
    String answer = "+OK\r\n";

    /// The remaining memory budget for all scripts, in bytes.
    long allowance = Long.MAX_VALUE;

    /// The RESP version of the calling client, used to encode the script's reply.
    int protocol = 2;

    /// The heap that the last script allocated. Its own thread measures it, because the total of the JVM can miss a
    /// thread that is exiting.
    long allocatedBytes;

    private int killChecks;

    ScriptUnderTest() {
        engine = new ScriptEngine(
                new Meter.Watch() {
                    @Override
                    public void working() {
                        if (++killChecks > MAX_KILL_CHECKS) {
                            throw new ScriptKilledException();
                        }
                    }

                    @Override
                    public long allowance(long wanted) {
                        long granted = Math.min(allowance, Math.max(wanted, 1 << 16));
                        allowance -= granted;
                        return granted;
                    }
                },
                (level, text) -> called.add("log " + level + " " + text),
                new RespWriter(1024, 1 << 20));
    }

    /// Runs a script.
    ///
    /// @return its RESP reply, one byte per character, or `-` followed by its error
    String run(String source, String... arguments) {
        AtomicReference<String> answer = new AtomicReference<>("");
        Runnable measured = () -> {
            answer.set(answer(source, arguments));
            allocatedBytes = ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
        };
        Thread mainThread = new Thread(null, measured, "main-loop", 16L << 20);
        mainThread.start();
        try {
            mainThread.join();
        } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
        }
        return answer.get();
    }

    /// Runs the script. The calling thread must have the stack size of the node's main thread.
    private String answer(String source, String... arguments) {
        killChecks = 0;
        RespWriter reply = new RespWriter();
        reply.protocol(protocol);
        List<byte[]> words = new ArrayList<>();
        for (String argument : arguments) {
            words.add(argument.getBytes(StandardCharsets.ISO_8859_1));
        }
        try {
            engine.run(engine.read(source.getBytes(StandardCharsets.ISO_8859_1)), List.of(), words, this, reply);
        } catch (ScriptFailure failure) {
            return "-" + failure.text();
        }
        return new String(reply.toBytes(), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void call(Request request, RespWriter reply) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < request.count(); i++) {
            words.add(request.text(i));
        }
        called.add(String.join(" ", words));
        reply.raw(answer.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void answersError(String text, boolean isCounted) {
        called.add((isCounted ? "known error " : "error ") + text);
    }

    @Override
    public boolean mayRun(Request request) {
        return true;
    }

    @Override
    public void replicates(boolean toReplicas, boolean toFile) {
        called.add("replicates " + toReplicas);
    }
}
