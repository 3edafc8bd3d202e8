package io.redisreplicaset.datanode.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.FunctionEngine;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.script.ScriptFailure;
import io.redisreplicaset.datanode.script.ScriptKilledException;
import io.redisreplicaset.datanode.script.lua.Meter;

/// Loads function libraries as the server would. Their functions are not called.
final class LibraryCheck implements Meter.Watch {
    private static final long MAX_LOAD_NANOS = 10_000_000_000L;
    private static final long MAX_BYTES = HeapSize.NOMINAL_BYTES / 4;

    private final Findings findings;
    private long startNanos;
    private long grantedBytes;

    LibraryCheck(Findings findings) {
        this.findings = findings;
    }

    void check(byte[] source) {
        startNanos = System.nanoTime();
        grantedBytes = 0;
        try {
            new FunctionEngine(this, (_, _) -> {}, RespWriter.discarding())
                    .load(source, new FunctionLibraries(), false);
        } catch (ScriptFailure refused) {
            String shebang = new String(source, UTF_8).lines().findFirst().orElse("");
            findings.add(Findings.Kind.REFUSED, "function library '" + shebang + "': " + refused.text());
        }
    }

    @Override
    public void working() {
        if (System.nanoTime() - startNanos > MAX_LOAD_NANOS) {
            throw new ScriptKilledException();
        }
    }

    @Override
    public long allowance(long wanted) {
        long granted = Math.min(wanted, MAX_BYTES - grantedBytes);
        grantedBytes += granted;
        return granted;
    }
}
