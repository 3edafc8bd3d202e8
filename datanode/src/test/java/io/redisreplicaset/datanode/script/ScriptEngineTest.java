package io.redisreplicaset.datanode.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the resource limits and the isolation of Lua scripts. The transcript tests cover compatibility with Redis's
/// replies.
final class ScriptEngineTest {
    private final ScriptUnderTest script = new ScriptUnderTest();

    // ------------------------------------------------------------------ infinite loops

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "while true do pcall(function() while true do end end) end",
                "local function f() return f() end return f()",
                "repeat until false",
                "for i=1,1/0 do end",
                "for k in function() return 1 end do end",
                "return string.find(string.rep('a',100000),'.-.-.-.-b')",
                "return string.gsub(string.rep('a',100000),'.-.-b','')",
                "local t={} for i=1,9 do t[i]=i end while true do table.sort(t,function(a,b) return a<b end) end",
                "local co=coroutine.wrap(function() while true do coroutine.yield() end end) while true do co() end",
                "xpcall(function() while true do end end,function() while true do end end)"
            })
    void an_endless_script_can_be_killed(String source) {
        assertThat(script.run("do " + source + " end while true do end"))
                .startsWith("-ERR Script killed by user with SCRIPT KILL... script: ");
    }

    @Test
    void a_killed_script_does_not_affect_the_next_one() {
        script.run("local function f() local x=1 while true do end end f()");

        assertThat(script.run("return 5")).isEqualTo(":5\r\n");
    }

    // ------------------------------------------------------------------ recursion

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local function f() return 1+f() end return f()",
                "local function f() local a={f()} return a end return f()",
                "local t=setmetatable({},{__index=function(t,k) return t[k+1] end}) return t[1]",
                "local t=setmetatable({},{__add=function(a,b) return a+b end}) return t+t",
                "local t=setmetatable({},{__tostring=function(t) return tostring(t) end}) return tostring(t)",
                "local function f() return (string.gsub('a','a',f)) end return f()",
                "local function f(a,b) table.sort({1,2},f) return false end table.sort({1,2},f)",
                "local function f() return coroutine.wrap(f)() end return f()",
                "local p={} for i=1,7000 do p[i]=pcall end return pcall(unpack(p))"
            })
    void deep_recursion_is_caught_by_pcall_instead_of_crashing(String source) {
        String caught = script.run("local a,b=pcall(function() " + source + " end) return {tostring(a),tostring(b)}");

        assertThat(caught).startsWith("*2\r\n").containsAnyOf("stack overflow", "$4\r\ntrue");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "{", "- ", "not ", "f(", "a[", "function() return ", "1 .. ", "2 ^ "})
    void excessive_nesting_is_a_compile_error(String part) {
        assertThat(script.run("return " + part.repeat(10_000)))
                .contains("Error compiling script", "chunk has too many syntax levels");
    }

    @Test
    void block_nesting_is_limited_as_in_lua() {
        String source = "do ".repeat(150) + "redis.call('PING') " + "end ".repeat(150);

        assertThat(script.run(source)).isEqualTo("$-1\r\n");
        assertThat(script.run("do ".repeat(100_000))).contains("chunk has too many syntax levels");
    }

    @Test
    void long_operator_and_elseif_chains_do_not_count_as_nesting() {
        assertThat(script.run("return 0" + "+1".repeat(20_000))).isEqualTo(":20000\r\n");
        assertThat(script.run("local t={} t.t=t return #t" + ".t".repeat(5_000)))
                .isEqualTo(":0\r\n");
        assertThat(script.run("if " + "1==1 and ".repeat(5_000) + "true then return 7 end"))
                .isEqualTo(":7\r\n");
        assertThat(script.run("local x=5 if x==1 then return 1 " + "elseif x==2 then return 2 ".repeat(5_000)
                        + "else return 3 end"))
                .isEqualTo(":3\r\n");
    }

    @Test
    void deeply_nested_replies_json_and_msgpack_are_limited_without_crashing() {
        String deep = "local t={} for i=1,100000 do t={t} end ";

        assertThat(script.run(deep + "return t")).contains("reached lua stack limit");
        assertThat(script.run(deep + "return cjson.encode(t)")).contains("excessive nesting (1001)");
        assertThat(script.run(deep + "return #cmsgpack.pack(t)")).isEqualTo(":17\r\n");
        assertThat(script.run("return cmsgpack.unpack(string.rep('\\145',100000))"))
                .contains("stack overflow");
        assertThat(script.run("cjson.decode_max_depth(100000) return cjson.decode(string.rep('[',100000))"))
                .contains("too many nested data structures");
    }

    @Test
    void overly_complex_patterns_raise_an_error() {
        assertThat(script.run("return string.find('a',string.rep('a?',100000))"))
                .contains("pattern too complex");
        assertThat(script.run("return string.find('a',string.rep('(',100))")).contains("too many captures");
    }

    // ------------------------------------------------------------------ memory

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return #string.rep('x',2^31-1)",
                "return #string.rep(string.rep('x',2^20),2^30)",
                "local s='x' while true do s=s..s end",
                "local t={} while true do t[#t+1]=#t end",
                "local t={} local i=0 while true do i=i+1 t['k'..i]=i end",
                "local t={} while true do t={t,string.rep('x',1000)} end",
                "local t={} while true do t[#t+1]=function() return t end end",
                "local s=string.rep('x',2^20) while true do s=s:gsub('x','xx') end",
                "return string.format(string.rep('%s',200),unpack((function() local t={} for i=1,200 do"
                        + " t[i]=string.rep('x',2^20) end return t end)()))",
                "local s=string.rep('x',2^20) local t={} for i=1,1000 do t[i]=s end return #table.concat(t)",
                "local t={} for i=1,7000 do t[i]=i end local function f(...) return 1+f(...) end return f(unpack(t))"
            })
    void a_script_that_takes_too_much_memory_gets_an_error(String source) {
        script.run("return 1");
        script.allowance = 8 << 20;

        assertThat(script.run(source)).startsWith("-ERR not enough memory script: ");
    }

    // ------------------------------------------------------------------ sandbox

    @Test
    void the_sandbox_exposes_no_io_debug_or_java_globals() {
        for (String name : "io debug package require dofile loadfile module newproxy print getfenv setfenv java luajava"
                .split(" ", -1)) {
            assertThat(script.run("return " + name))
                    .contains("Script attempted to access nonexistent global variable '" + name + "'");
        }
    }

    @Test
    void precompiled_bytecode_is_rejected() {
        String refusal = ":1: unexpected symbol near 'char(27)'";
        assertThat(script.run("\u001bLua")).contains(refusal);
        assertThat(script.run("local f,e=loadstring('\\27LuaQ') return e")).contains(refusal);
        assertThat(script.run("local f,e=loadstring(string.dump(function() end)) return e"))
                .contains("[string \"\u001bLuaQ\"]" + refusal);
        assertThat(script.run(
                        "local n=0 local f,e=load(function() n=n+1 return n==1 and '\\27LuaQ' or nil end) return e"))
                .contains(refusal);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "string.format=nil",
                "getmetatable('').__index=nil",
                "getmetatable(_G).__index=nil",
                "setmetatable(string,{})",
                "rawset(table,'x',1)",
                "table.insert(_G,1)",
                "table.sort(setmetatable(redis,nil))",
                "cjson.encode=1",
                "_G._G=nil",
                "KEYS=1"
            })
    void shared_global_tables_are_read_only(String source) {
        assertThat(script.run(source)).contains("Attempt to modify a readonly table");
        assertThat(script.run("return string.format('%d',1)..#KEYS")).isEqualTo("$2\r\n10\r\n");
    }

    @Test
    void changes_to_argv_do_not_leak_into_the_next_script() {
        script.run("ARGV[1]='changed' ARGV.x=1", "a");

        assertThat(script.run("return {#ARGV,ARGV[1],ARGV.x}", "b", "c")).isEqualTo("*2\r\n:2\r\n$1\r\nb\r\n");
    }

    // ------------------------------------------------------------------ commands and replies

    @Test
    void redis_call_passes_numbers_at_full_precision() {
        script.run("redis.call('SET',1.5,0.1,2^53,1e300)");

        assertThat(script.called).containsExactly("SET 1.5 0.1 9007199254740992 1e+300");
    }

    @Test
    void resp3_replies_round_trip_through_lua() {
        script.protocol = 3;
        for (String reply : new String[] {
            "%1\r\n$1\r\na\r\n:1\r\n",
            "~1\r\n$1\r\na\r\n",
            ",1.5\r\n",
            "(12345678901234567890\r\n",
            "=7\r\ntxt:abc\r\n",
            "#t\r\n",
            "#f\r\n",
            "_\r\n",
            "*2\r\n:1\r\n*1\r\n+OK\r\n"
        }) {
            script.answer = reply;

            assertThat(script.run("redis.setresp(3) return redis.call('X')")).isEqualTo(reply);
        }
    }

    @Test
    void resp3_attributes_are_dropped_from_replies() {
        script.answer = "|1\r\n+ttl\r\n:5\r\n$1\r\na\r\n";

        assertThat(script.run("redis.setresp(3) return redis.call('X')")).isEqualTo("$1\r\na\r\n");
    }

    @Test
    void an_error_table_without_a_message_becomes_unknown_error() {
        // This script crashes redis-server 7.0.15.
        assertThat(script.run("error({})")).startsWith("-ERR unknown error");
    }

    @Test
    void arguments_and_results_are_binary_safe() {
        assertThat(script.run("return ARGV[1]..'\\0\\255'", "\u0000\u00fe"))
                .isEqualTo("$4\r\n\u0000\u00fe\u0000\u00ff\r\n");
    }

    @Test
    void each_repeated_redis_call_argument_counts_against_the_memory_limit() {
        String call = "redis.call('DEL', unpack(t))";
        script.allowance = 4 << 20;

        String answer = script.run("local s=string.rep('x', 100000) local t={} for i=1,50 do t[i]=s end " + call);

        assertThat(answer).startsWith("-ERR not enough memory script: ");
        assertThat(script.called).noneMatch(line -> line.startsWith("DEL"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis.error_reply(s)",
                "string.char(s:byte(1,7000))",
                "select(2,pcall(error,s))",
                "select(2,pcall(assert,false,s))",
                "select(2,pcall(collectgarbage,s))",
                "select(2,pcall(function() return _G[s] end))",
                "select(2,pcall(named))",
                "select(2,pcall(coroutine.wrap(function() error(s,0) end)))",
                "loadstring('',s)",
                "tonumber(s,16)"
            })
    void string_copies_count_against_the_memory_limit(String copy) {
        script.allowance = 4 << 20;

        String answer = script.run("local s=('x'):rep(8000) local named=loadstring('local t={} t.'..s..'()')"
                + " for i=1,1000 do local copy=" + copy + " end");

        assertThat(answer).contains("not enough memory");
    }

    @Test
    void an_arithmetic_only_script_also_hits_the_memory_limit() {
        script.allowance = 1 << 20;

        assertThat(script.run("local x for i=1,1e6 do x=i+0.5 end")).contains("not enough memory");
    }

    @Test
    void small_objects_returned_by_lua_library_functions_count_against_the_memory_limit() {
        script.allowance = 1 << 20;

        assertThat(script.run("for i=1,100000 do string.gmatch('x','x') end")).contains("not enough memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"err", "ok", "big_number"})
    void a_huge_single_line_reply_counts_against_the_memory_limit(String field) {
        script.allowance = 3 << 20;

        assertThat(script.run("return {" + field + "=('1'):rep(2^20)}").length())
                .isLessThan(200);
    }

    @Test
    void a_long_error_is_truncated_for_the_client_but_not_for_pcall() {
        assertThat(script.run("return #select(2,pcall(error,('x'):rep(1e6)))")).isEqualTo(":1000000\r\n");
        assertThat(script.run("error(('x'):rep(1e6))").length()).isLessThan(70_000);
        assertThat(script.run("error({err=('x'):rep(1e6)})").length()).isLessThan(70_000);
    }

    @Test
    void redis_log_truncates_long_messages() {
        script.run("local s=('x'):rep(2000) redis.log(3,s,s)");

        assertThat(script.called).containsExactly("log 3 " + "x".repeat(1024));
    }

    /// A search that restarts at each newline would take days. The timeout only ends such a hang.
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void the_lua_error_reply_function_accepts_a_message_with_ten_million_newlines() {
        assertThat(script.run("redis.error_reply(('\\n'):rep(1e7)..'x') return 1"))
                .isEqualTo(":1\r\n");
    }

    @Test
    void string_format_does_not_copy_its_template_for_each_argument() {
        String reply =
                script.run("string.format(('%d'):rep(7000)..('x'):rep(1e6),('x'):rep(7000):byte(1,-1)) return 1");

        assertThat(reply).isEqualTo(":1\r\n");
        assertThat(script.allocatedBytes)
                .as("bytes allocated for a template of 1 MB and 7,000 arguments")
                .isBetween(1_000_000L, 1_000_000_000L);
    }

    /// Charging the memory also checks whether the script may continue. That matters because a few steps of such a
    /// script can copy billions of values.
    @Test
    void multiple_return_values_count_against_the_memory_limit_on_each_return() {
        script.allowance = 1 << 20;

        assertThat(script.run("local function f(n) if n>0 then return 1,1,1,f(n-1) end end return select('#',f(1000))"))
                .contains("not enough memory");
    }
}
