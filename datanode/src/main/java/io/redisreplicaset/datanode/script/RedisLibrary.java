package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.script.library.Library;
import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.script.lua.NativeFunction;
import io.redisreplicaset.datanode.script.lua.NumberText;
import io.redisreplicaset.datanode.text.FloatText;
import org.jspecify.annotations.Nullable;

/// The Lua `redis` table: `redis.call` and the rest of the server API for scripts, including `os.clock`.
final class RedisLibrary {
    /// The field that marks an error table as already counted in the error statistics.
    static final String IS_COUNTED = "ignore_error_stats_update";

    /// The field of an error table that holds the message.
    static final LuaString ERROR_FIELD = LuaString.of("err");

    private static final int REPLICATE_NOTHING = 0;
    private static final int REPLICATE_TO_FILE = 1;
    private static final int REPLICATE_TO_REPLICAS = 2;
    private static final int REPLICATE_ALL = 3;
    private static final int MAX_LOG_LEVEL = 3;

    /// Log lines are truncated to this length, as in Redis.
    private static final int MAX_LOG_BYTES = 1024;

    /// Limits the total size of a command's arguments, which must fit in one array.
    private static final int MAX_TEXT_BYTES = Integer.MAX_VALUE / 2;

    /// Valkey's name for the `redis` table.
    static final String VALKEY_NAME = "server";

    private final RespWriter reply;
    private final Library table;
    private @Nullable ScriptHost host;
    private int protocol = 2;

    RedisLibrary(LuaVm machine, ScriptLog log, RespWriter replies) {
        reply = replies;
        table = Library.named(machine, "redis")
                .add("call", call -> Call.results(run(call, true)))
                .add("pcall", call -> Call.results(run(call, false)))
                .add("error_reply", RedisLibrary::errorReply)
                .add("status_reply", RedisLibrary::statusReply)
                .add("sha1hex", RedisLibrary::sha1)
                .add("setresp", this::setProtocol)
                .add("acl_check_cmd", this::mayRun)
                .add("set_repl", this::setReplication)
                .add("REPL_NONE", REPLICATE_NOTHING)
                .add("REPL_AOF", REPLICATE_TO_FILE)
                .add("REPL_SLAVE", REPLICATE_TO_REPLICAS)
                .add("REPL_REPLICA", REPLICATE_TO_REPLICAS)
                .add("REPL_ALL", REPLICATE_ALL);
        addLoadTimeApi(table, log);
        machine.globals().set(VALKEY_NAME, table.table());
        Library.named(machine, "os").add("clock", call -> Call.result(host(call).clockSeconds()));
    }

    /// Adds the members of `redis` that are also available while a function library loads.
    static void addLoadTimeApi(Library table, ScriptLog log) {
        table.add("log", call -> log(call, log))
                .add("LOG_DEBUG", 0)
                .add("LOG_VERBOSE", 1)
                .add("LOG_NOTICE", 2)
                .add("LOG_WARNING", MAX_LOG_LEVEL)
                .add("REDIS_VERSION", ServerVersion.REDIS_COMPATIBLE)
                .add("REDIS_VERSION_NUM", ServerVersion.redisCompatibleNumber());
    }

    /// Adds the stubs that old EVAL scripts may call, such as `redis.replicate_commands`. Function libraries do not
    /// get them.
    void addForEval(LuaVm machine) {
        table.add("replicate_commands", call -> Call.result(true))
                .add("breakpoint", call -> Call.result(false))
                .add("debug", call -> Call.nothing());
        machine.globals().set("__redis__err__handler", new NativeFunction(RedisLibrary::asTable));
    }

    void begin(ScriptHost host) {
        this.host = host;
        protocol = 2;
    }

    void end() {
        host = null;
        reply.clear();
    }

    /// The RESP version set by `redis.setresp`. It applies to command replies and to booleans that the script returns.
    int protocol() {
        return protocol;
    }

    private ScriptHost host(Call call) {
        ScriptHost present = host;
        if (present == null) {
            throw call.error("redis.call/pcall can only be called inside a script invocation");
        }
        return present;
    }

    // ---- Building and raising Lua errors

    /// Creates a Lua error table, `{err=text}`.
    static LuaTable error(Meter meter, String text, boolean isCounted) {
        LuaTable table = new LuaTable(meter);
        meter.charge(text.length());
        table.set(ERROR_FIELD, LuaString.of(text));
        if (isCounted) {
            table.set(IS_COUNTED, LuaBoolean.TRUE);
        }
        return table;
    }

    static LuaError raised(Call call, String text) {
        return new LuaError(error(call.meter(), text, false));
    }

    static String shown(LuaValue value) {
        return switch (value) {
            case LuaString text -> text.excerpt();
            case LuaNumber number -> NumberText.of(number.value());
            case LuaBoolean truth -> truth.isTrue() ? "true" : "false";
            case LuaNil _ -> "nil";
            default -> "(error object is a " + value.typeName() + " value)";
        };
    }

    private static LuaValue[] asTable(Call call) {
        return Call.results(
                call.get(1) instanceof LuaTable table
                        ? table
                        : error(call.meter(), "ERR " + shown(call.get(1)), false));
    }

    // ---- Running Redis commands: redis.call and redis.pcall

    private LuaValue run(Call call, boolean raises) {
        LuaValue result;
        try {
            Request request = request(call);
            reply.clear();
            reply.protocol(protocol);
            host(call).call(request, reply);
            result = ReplyReader.consume(call.meter(), reply);
        } catch (ScriptFailure refused) {
            result = error(call.meter(), LuaString.encoded(refused.text()), refused.isCounted());
        }
        if (raises
                && result instanceof LuaTable table
                && !table.get(ERROR_FIELD).isNil()) {
            throw new LuaError(table);
        }
        return result;
    }

    /// Converts a Lua call's arguments to a Redis request.
    ///
    /// @throws ScriptFailure if the arguments are missing or have invalid types
    private static Request request(Call call) {
        if (call.count() == 0) {
            throw new ScriptFailure("ERR Please specify at least one argument for this redis lib call");
        }
        chargeStrings(call);
        byte[][] words = new byte[call.count()][];
        for (int i = 0; i < words.length; i++) {
            words[i] = argument(call.get(i + 1));
        }
        return Request.of(words);
    }

    private static byte[] argument(LuaValue value) {
        if (value instanceof LuaString text) {
            return text.bytes();
        }
        if (value instanceof LuaNumber number) {
            // Use full precision, unlike Lua's own conversion to text.
            return LuaString.of(text(number.value())).bytes();
        }
        throw new ScriptFailure("ERR Lua redis lib command arguments must be strings or integers");
    }

    /// Counts the string arguments of a `redis.call` against the script's memory limit, because they are copied. A
    /// string that is passed twice counts twice.
    private static void chargeStrings(Call call) {
        long bytes = 0;
        for (int i = 1; i <= call.count(); i++) {
            bytes += call.get(i) instanceof LuaString text ? text.length() : 0;
        }
        if (bytes > MAX_TEXT_BYTES) {
            throw LuaError.outOfMemory();
        }
        call.meter().charge(bytes);
    }

    private static String text(double number) {
        if (number == 0) {
            return "0"; // also for negative zero, which integer arguments reject
        }
        String unusual = NumberText.nonFinite(number);
        return unusual == null ? FloatText.text(number) : unusual;
    }

    private LuaValue[] mayRun(Call call) {
        try {
            return Call.result(host(call).mayRun(request(call)));
        } catch (ScriptFailure refused) {
            throw raised(call, refused.text());
        }
    }

    // ---- Script helpers: redis.error_reply, status_reply and sha1hex

    private static LuaValue[] errorReply(Call call) {
        if (call.count() != 1 || !(call.get(1) instanceof LuaString text)) {
            return Call.results(error(call.meter(), "ERR wrong number or type of arguments", false));
        }
        call.meter().charge(3L * text.length()); // count the three copies made below against the memory limit
        String given = withoutLineEnd(text.beforeNul());
        String bare = given.startsWith("-") ? given.substring(1) : given;
        return Call.results(error(call.meter(), bare.indexOf(' ') < 0 ? "ERR " + bare : bare, false));
    }

    private static String withoutLineEnd(String text) {
        int end = text.length();
        while (end > 0 && (text.charAt(end - 1) == '\r' || text.charAt(end - 1) == '\n')) {
            end--;
        }
        return text.substring(0, end);
    }

    private static LuaValue[] statusReply(Call call) {
        if (call.count() != 1 || !(call.get(1) instanceof LuaString text)) {
            return Call.results(error(call.meter(), "ERR wrong number or type of arguments", false));
        }
        LuaTable table = new LuaTable(call.meter());
        table.set("ok", text);
        return Call.results(table);
    }

    private static LuaValue[] sha1(Call call) {
        if (call.count() != 1) {
            throw raised(call, "ERR wrong number of arguments");
        }
        LuaString text = Call.text(call.get(1));
        return Call.result(ScriptEngine.digest(text == null ? new byte[0] : text.bytes()));
    }

    // ---- Script settings and logging: redis.setresp, set_repl and log

    private LuaValue[] setProtocol(Call call) {
        if (call.count() != 1) {
            throw raised(call, "ERR redis.setresp() requires one argument.");
        }
        LuaNumber wanted = call.get(1) instanceof LuaNumber number ? number : LuaNumber.of(0);
        if (wanted.value() != 2 && wanted.value() != 3) {
            throw raised(call, "ERR RESP version must be 2 or 3.");
        }
        protocol = (int) wanted.value();
        return Call.nothing();
    }

    private LuaValue[] setReplication(Call call) {
        if (call.count() != 1) {
            throw raised(call, "ERR redis.set_repl() requires one argument.");
        }
        long wanted = call.get(1) instanceof LuaNumber number ? number.asLong() : 0;
        if (wanted < REPLICATE_NOTHING || wanted > REPLICATE_ALL) {
            throw raised(call, "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        host(call).replicates((wanted & REPLICATE_TO_REPLICAS) != 0, (wanted & REPLICATE_TO_FILE) != 0);
        return Call.nothing();
    }

    private static LuaValue[] log(Call call, ScriptLog log) {
        if (call.count() < 2) {
            throw raised(call, "ERR redis.log() requires two arguments or more.");
        }
        if (!(call.get(1) instanceof LuaNumber level)) {
            throw raised(call, "ERR First argument must be a number (log level).");
        }
        if (level.asLong() < 0 || level.asLong() > MAX_LOG_LEVEL) {
            throw raised(call, "ERR Invalid log level.");
        }
        StringBuilder line = new StringBuilder();
        for (int i = 2; i <= call.count() && line.length() < MAX_LOG_BYTES; i++) {
            LuaString word = Call.text(call.get(i));
            if (word != null) {
                line.append(i == 2 ? "" : " ").append(word.latin(MAX_LOG_BYTES - line.length()));
            }
        }
        log.log((int) level.asLong(), LuaString.decoded(line.toString()));
        return Call.nothing();
    }
}
