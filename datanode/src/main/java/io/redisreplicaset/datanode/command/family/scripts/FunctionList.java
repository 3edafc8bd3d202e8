package io.redisreplicaset.datanode.command.family.scripts;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ScriptControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.script.FunctionLibrary;
import io.redisreplicaset.datanode.script.LibraryFunction;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replies of FUNCTION LIST and FUNCTION STATS.
final class FunctionList {
    private static final String ENGINE = "LUA";

    private FunctionList() {}

    static void reply(Invocation in) {
        byte @Nullable [] pattern = null;
        boolean withCode = false;
        for (int i = 2; i < in.count(); i++) {
            if (!withCode && in.is(i, "withcode")) {
                withCode = true;
            } else if (pattern == null && in.is(i, "libraryname")) {
                if (++i == in.count()) {
                    throw new ErrorReply("ERR library name argument was not given");
                }
                pattern = in.bytes(i);
            } else {
                throw new ErrorReply("ERR Unknown argument " + in.text(i));
            }
        }
        byte @Nullable [] wanted = pattern;
        List<FunctionLibrary> libraries = in.node().functions().libraries().all().stream()
                .filter(library -> wanted == null || matches(wanted, library))
                .toList();
        in.reply().array(libraries.size());
        for (FunctionLibrary library : libraries) {
            write(in.reply(), library, withCode);
        }
    }

    private static boolean matches(byte[] pattern, FunctionLibrary library) {
        byte[] name = library.name().getBytes(StandardCharsets.US_ASCII);
        return GlobPattern.matches(pattern, name, 0, name.length, true);
    }

    private static void write(RespWriter reply, FunctionLibrary library, boolean withCode) {
        MapWriter fields = new MapWriter(reply);
        fields.field("library_name").bulk(library.name());
        fields.field("engine").bulk(ENGINE);
        fields.field("functions").array(library.functions().size());
        library.functions().forEach(function -> write(reply, function));
        if (withCode) {
            fields.field("library_code").bulk(library.source().bytes());
        }
        fields.end();
    }

    private static void write(RespWriter reply, LibraryFunction function) {
        MapWriter fields = new MapWriter(reply);
        fields.field("name").bulk(function.name());
        LuaString description = function.description();
        fields.field("description").bulkOrNil(description == null ? null : description.bytes());
        List<ScriptFlag> flags =
                Arrays.stream(ScriptFlag.values()).filter(function::has).toList();
        fields.field("flags").set(flags.size());
        flags.forEach(flag -> reply.simple(flag.wireName()));
        fields.end();
    }

    static void stats(Invocation in) {
        ScriptControl.Running running = in.node().scripts().running();
        if (running != null && running.code() instanceof Script) {
            throw in.node().scripts().busy();
        }
        RespWriter reply = in.reply();
        reply.map(2);
        reply.bulk("running_script");
        if (running == null) {
            reply.nil();
        } else {
            write(reply, running);
        }
        FunctionLibraries libraries = in.node().functions().libraries();
        reply.bulk("engines");
        reply.map(1);
        reply.bulk(ENGINE);
        reply.map(2);
        reply.bulk("libraries_count");
        reply.integer(libraries.all().size());
        reply.bulk("functions_count");
        reply.integer(libraries.functionCount());
    }

    private static void write(RespWriter reply, ScriptControl.Running running) {
        MapWriter fields = new MapWriter(reply);
        fields.field("name").bulk(running.code().name());
        Request request = running.request();
        fields.field("command").array(request.count());
        for (int i = 0; i < request.count(); i++) {
            request.writeArgument(i, reply);
        }
        fields.integer("duration_ms", running.millis());
        fields.end();
    }
}
