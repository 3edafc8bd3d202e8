package io.redisreplicaset.datanode.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.lua.Meter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that function libraries can't harm the node or each other. The transcript tests cover compatibility with
/// Redis's replies.
final class FunctionEngineTest {
    private final ScriptUnderTest server = new ScriptUnderTest();
    private final FunctionLibraries libraries = new FunctionLibraries();
    private int killChecks;
    private long allowance = Long.MAX_VALUE;
    private final FunctionEngine engine = new FunctionEngine(
            new Meter.Watch() {
                @Override
                public void working() {
                    if (++killChecks > 2000) {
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
            (level, text) -> {},
            new RespWriter(1024, 1 << 20));

    private void load(String name, String body) {
        killChecks = 0;
        String source = "#!lua name=" + name + "\n" + body;
        engine.load(source.getBytes(StandardCharsets.ISO_8859_1), libraries, true);
    }

    private String call(String name) {
        killChecks = 0;
        RespWriter reply = new RespWriter();
        LibraryFunction function = Objects.requireNonNull(libraries.function(name), name);
        try {
            engine.call(function, List.of(), List.of(), server, reply);
        } catch (ScriptFailure failure) {
            return "-" + failure.text();
        }
        return new String(reply.toBytes(), StandardCharsets.ISO_8859_1);
    }

    private static String function(String name, String body) {
        return "redis.register_function('" + name + "', function() " + body + " end) ";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "local function f() return f() end f()",
                "for i = 1, 1/0 do redis.register_function('f'..i, function() end) end"
            })
    void an_infinite_loop_in_function_load_times_out(String body) {
        assertThatThrownBy(() -> load("a", body)).hasMessageContaining("FUNCTION LOAD timeout");

        load("a", function("f", "return 1"));
        assertThat(call("f")).isEqualTo(":1\r\n");
    }

    @Test
    void an_endless_function_can_be_killed_without_affecting_the_next_call() {
        load("a", function("f", "while true do end") + function("g", "return 1"));

        assertThat(call("f"))
                .startsWith("-ERR Script killed by user with SCRIPT KILL... script: f, on @user_function:");
        assertThat(call("g")).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local s = ('x'):rep(2^20) redis.register_function('f', function() return s end)",
                "redis.register_function{function_name='f', callback=function() end, description=('x'):rep(2^20)}",
                "for i = 1, 5000 do redis.register_function('f'..i, function() end) end"
            })
    void memory_retained_by_a_library_counts_towards_its_size(String body) {
        load("a", body);

        assertThat(libraries.heapBytes()).isGreaterThan(1 << 20);
    }

    @Test
    void a_library_that_exhausts_memory_while_loading_fails() {
        load("a", function("f", "return 1"));
        allowance = 1 << 20;

        assertThatThrownBy(() -> load("a", "local t = {} while true do t[#t + 1] = {} end"))
                .hasMessageContaining("not enough memory");

        allowance = Long.MAX_VALUE;
        assertThat(call("f")).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x = 1",
                "_G.x = 1",
                "redis.x = 1",
                "string.upper = nil",
                "getmetatable('').__index = nil",
                "getmetatable(_G).__index = nil",
                "rawset(_G, 'x', 1)",
                "setmetatable(_G, {})",
                "outer.x = 1",
                "setmetatable(outer, nil)",
                "getmetatable(outer).__index = nil"
            })
    void a_library_cannot_modify_shared_globals(String attempt) {
        load("a", "local outer = redis " + function("f", attempt));

        assertThat(call("f")).contains("Attempt to modify a readonly table script: f, on @user_function:2.");
    }

    @Test
    void register_function_fails_outside_function_load_even_under_pcall() {
        load(
                "a",
                "local outer = redis " + function("f", "return {pcall(outer.register_function, 'g', function() end)}"));

        assertThat(call("f")).contains("can only be called on FUNCTION LOAD command");
        assertThat(libraries.functionCount()).isEqualTo(1);
    }

    @Test
    void a_failed_load_leaves_existing_functions_working() {
        load("a", function("f", "return redis.call('PING')"));
        assertThatThrownBy(() -> load("b", "redis.call('PING')")).isInstanceOf(ScriptFailure.class);

        assertThat(call("f")).isEqualTo("+OK\r\n");
    }
}
