package io.redisreplicaset.datanode.script.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.script.library.StandardLibraries;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that unboxed registers and reused frames save allocations, and that scripts cannot observe them.
final class LuaVmTest {
    private final CountingWatch watch = new CountingWatch();
    private final LuaVm machine = new LuaVm(new Meter(watch));

    LuaVmTest() {
        StandardLibraries.install(machine);
    }

    @Test
    void arithmetic_and_calls_allocate_nothing_per_iteration() {
        String source = "local function f(x) return x/2 end local s=0 for i=1,1e5 do s=(s+f(i)*3-1)%7 end";
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        run(source);
        long before = threads.getCurrentThreadAllocatedBytes();

        run(source);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(800_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"f()", "f(...)", "type(f)"})
    void function_calls_and_loop_iterations_both_count_towards_the_next_script_kill_check(String call) {
        run("local function f() end for i=1,4096 do " + call + " end");

        assertThat(watch.polls).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+", "-", "*", "/", "%"})
    void arithmetic_on_numbers_agrees_with_arithmetic_on_numeric_strings(String operator) {
        assertAgree("a" + operator + "b", "tostring(a)" + operator + "tostring(b)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"==", "~=", "<", "<=", ">", ">="})
    void a_comparison_gives_the_same_result_in_an_if_condition_as_in_an_expression(String operator) {
        assertAgree("(function() if a" + operator + "b then return true end return false end)()", "a" + operator + "b");
    }

    private void assertAgree(String fast, String general) {
        String source = """
                local numbers, results = {0, -1/(1/0), 1, -2.5, 7, 1e308, 1/0, -1/0, 0/0}, {}
                for _, a in ipairs(numbers) do
                  for _, b in ipairs(numbers) do table.insert(results, tostring(EXPRESSION)) end
                end
                return unpack(results)
                """;

        assertThat(run(source.replace("EXPRESSION", fast))).isEqualTo(run(source.replace("EXPRESSION", general)));
    }

    @Test
    void raising_1_to_the_power_of_nan_or_infinity_returns_1() {
        assertThat(
                        run(
                                "local one,nan,inf=1,0/0,1/0 return one^nan, one^inf, (-one)^inf, math.pow(-one,-inf), (-one)^3"))
                .isEqualTo("1 1 1 1 -1");
    }

    @Test
    void a_for_loop_rounds_its_first_value_as_lua_5_1_does() {
        assertThat(run("for i=0.1,0.2,3 do return string.format('%.17g',i) end"))
                .isEqualTo("0.10000000000000009");
        assertThat(run("for i=0,1,1/0 do return 'entered' end return 'skipped'"))
                .isEqualTo("skipped");
    }

    @Test
    void a_reused_call_frame_leaks_no_values_from_the_previous_call() {
        assertThat(run("""
                local function f(a, b, ...) local c return type(b), type(c), type(arg), select('#', ...) end
                f(1, 2, 3, 4)
                local b, c, arg, count, missing = f(1)
                return b, c, arg, count, type(missing)
                """)).isEqualTo("nil nil nil 0 nil");
    }

    @Test
    void closures_keep_their_variables_after_a_return_an_error_or_a_tail_call() {
        assertThat(run("""
                local kept = {}
                local function f(n)
                  kept[n] = function() n = n + 1 return n end
                  n = n * 10
                  if n == 20 then error() elseif n == 30 then return f(4) end
                end
                for i = 1, 3 do pcall(f, i) end
                return kept[1](), kept[2](), kept[3](), kept[4]()
                """)).isEqualTo("11 21 31 41");
    }

    @Test
    void a_suspended_coroutine_keeps_its_frames() {
        assertThat(run("""
                local function sum(n, last) if n == 0 then last(0) return 0 end return n + sum(n - 1, last) end
                local resume = coroutine.wrap(sum)
                resume(10, coroutine.yield)
                return sum(100, type), resume()
                """)).isEqualTo("5050 55");
    }

    @Test
    void a_closure_of_a_killed_script_keeps_its_variables() {
        watch.kills = true;
        assertThatThrownBy(() -> run("local n=5 function get() return n end local a,b,c\nfor i=1,1e6 do\nn=n*1 end"))
                .hasMessage("killed");
        assertThat(machine.line()).isEqualTo(2);
        machine.reset();

        assertThat(run("local other=6 return (get())")).isEqualTo("5");
    }

    /// Returns the script's results, separated by spaces.
    private String run(String source) {
        return Arrays.stream(machine.run(Prototype.compile(LuaString.of(source), "@test")))
                .map(value -> String.valueOf(Call.text(value)))
                .collect(Collectors.joining(" "));
    }

    private static final class CountingWatch implements Meter.Watch {
        int polls;
        boolean kills;

        @Override
        public void working() {
            polls++;
            if (kills) {
                throw new IllegalStateException("killed");
            }
        }

        @Override
        public long allowance(long wanted) {
            return Long.MAX_VALUE;
        }
    }
}
