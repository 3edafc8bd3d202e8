package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.script.ScriptHost;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// Runs one script in a throwaway Lua engine. Without this, the first script after a start or a promotion would
/// stall the main thread three times as long, even with the AOT cache.
public final class ScriptRehearsal {
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final String SCRIPT = """
            local function pair(name, ...) return {name = name, values = {...}} end
            local packed = cmsgpack.pack(pair(KEYS[1], tonumber(ARGV[1]) + 0.5))
            local job = cjson.decode(cjson.encode(cmsgpack.unpack(packed)))
            local parts = {}
            for i, value in ipairs(job.values) do
              if value > 0 and type(value) == 'number' then
                table.insert(parts, string.format('%s:%d', job.name, math.floor(value) * i))
              end
            end
            return {table.concat(parts, ',') .. string.sub(redis.call('lindex', unpack(KEYS), 1), 1, 1), #parts}
            """;

    private ScriptRehearsal() {}

    /// Runs a sample Lua script against a stub server, and returns its RESP reply.
    public static byte[] run() {
        NoServer server = new NoServer();
        ScriptEngine engine = new ScriptEngine(server, (_, _) -> {}, new RespWriter(1024, MAX_REPLY_BYTES));
        RespWriter reply = new RespWriter();
        engine.run(
                engine.read(Ascii.bytes(SCRIPT)),
                List.of(Ascii.bytes("key")),
                List.of(Ascii.bytes("1")),
                server,
                reply);
        return reply.toBytes();
    }

    /// Answers every command with a constant, so no data or statistics change.
    private static final class NoServer implements ScriptHost, Meter.Watch {
        @Override
        public void working() {}

        @Override
        public long allowance(long wanted) {
            return Long.MAX_VALUE;
        }

        @Override
        public void call(Request request, RespWriter reply) {
            reply.bulk("value");
        }

        @Override
        public void answersError(String text, boolean isCounted) {}

        @Override
        public boolean mayRun(Request request) {
            return true;
        }

        @Override
        public void replicates(boolean toReplicas, boolean toFile) {}
    }
}
