package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.Closure;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.NativeFunction;
import java.util.Arrays;

/// The Lua `string` library.
final class StringLibrary {
    private static final int MAX_RESULTS = 8000;

    /// The header of Lua 5.1 bytecode.
    private static final String COMPILED = "\u001bLuaQ\0\1\4\b\4\b\0";

    private StringLibrary() {}

    static LuaTable install(LuaVm machine) {
        NativeFunction matches = new NativeFunction(StringLibrary::matches);
        return Library.named(machine, "string")
                .add("byte", StringLibrary::bytes)
                .add("char", StringLibrary::characters)
                .add("dump", StringLibrary::dump)
                .add("find", call -> find(call, true))
                .add("format", Formatting::run)
                .add("gfind", matches)
                .add("gmatch", matches)
                .add("gsub", Substitution::run)
                .add("len", call -> Call.result(call.string(1).length()))
                .add("lower", call -> mapped(call, 'A', 'Z'))
                .add("match", call -> find(call, false))
                .add("rep", StringLibrary::repeat)
                .add("reverse", StringLibrary::reverse)
                .add("sub", StringLibrary::part)
                .add("upper", call -> mapped(call, 'a', 'z'))
                .table();
    }

    /// Implements `string.dump` by returning only a bytecode header. Neither this server nor Redis loads bytecode,
    /// so the result need only be recognizable as binary.
    private static LuaValue[] dump(Call call) {
        if (!(call.function(1) instanceof Closure)) {
            throw call.error("unable to dump given function");
        }
        return Call.result(COMPILED);
    }

    /// Resolves a string position, counting from the end if it is negative.
    private static long position(long given, int length) {
        return given >= 0 ? given : Math.max(0, length + given + 1);
    }

    private static LuaValue[] bytes(Call call) {
        LuaString text = call.string(1);
        long given = position(call.integer(2, 1), text.length());
        long from = Math.max(1, given);
        long to = Math.min(text.length(), position(call.integer(3, given), text.length()));
        if (from > to) {
            return Call.nothing();
        }
        if (to - from + 1 + call.count() > MAX_RESULTS) {
            throw call.error("stack overflow (string slice too long)");
        }
        LuaValue[] values = new LuaValue[(int) (to - from + 1)];
        for (int i = 0; i < values.length; i++) {
            values[i] = LuaNumber.of(text.at((int) from - 1 + i));
        }
        return values;
    }

    private static LuaValue[] characters(Call call) {
        call.meter().charge(call.count());
        byte[] bytes = new byte[call.count()];
        for (int i = 0; i < bytes.length; i++) {
            int code = (int) call.integer(i + 1);
            if (code < 0 || code > 255) {
                throw call.badArgument(i + 1, "invalid value");
            }
            bytes[i] = (byte) code;
        }
        return Call.results(new LuaString(bytes));
    }

    private static LuaValue[] mapped(Call call, char first, char last) {
        LuaString text = call.string(1);
        call.meter().charge(text.length());
        byte[] bytes = text.bytes().clone();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] >= first && bytes[i] <= last) {
                bytes[i] ^= 0x20;
            }
        }
        return Call.results(new LuaString(bytes));
    }

    private static LuaValue[] repeat(Call call) {
        LuaString text = call.string(1);
        long count = (int) call.integer(2);
        if (count <= 0 || text.length() == 0) {
            return Call.results(LuaString.EMPTY);
        }
        long length = count * text.length();
        call.meter().charge(length);
        if (length > Integer.MAX_VALUE - 8) {
            throw LuaError.outOfMemory();
        }
        byte[] bytes = new byte[(int) length];
        for (int at = 0; at < bytes.length; at += text.length()) {
            System.arraycopy(text.bytes(), 0, bytes, at, text.length());
        }
        return Call.results(new LuaString(bytes));
    }

    private static LuaValue[] reverse(Call call) {
        LuaString text = call.string(1);
        call.meter().charge(text.length());
        byte[] bytes = new byte[text.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = text.bytes()[bytes.length - 1 - i];
        }
        return Call.results(new LuaString(bytes));
    }

    private static LuaValue[] part(Call call) {
        LuaString text = call.string(1);
        long from = Math.max(1, position(call.integer(2), text.length()));
        long to = Math.min(text.length(), position(call.integer(3, -1), text.length()));
        if (from > to) {
            return Call.results(LuaString.EMPTY);
        }
        call.meter().charge(to - from + 1);
        return Call.results(new LuaString(Arrays.copyOfRange(text.bytes(), (int) from - 1, (int) to)));
    }

    // ---- Searching strings with Lua patterns

    private static LuaValue[] find(Call call, boolean wantsPosition) {
        LuaString text = call.string(1);
        LuaString pattern = call.string(2);
        int from = Math.clamp(position(call.integer(3, 1), text.length()) - 1, 0, text.length());
        if (wantsPosition && (call.get(4).isTrue() || Pattern.isPlain(pattern))) {
            int found = indexOf(text.bytes(), pattern.bytes(), from, call);
            return found < 0
                    ? Call.results(LuaNil.NIL)
                    : Call.results(LuaNumber.of(found + 1), LuaNumber.of(found + pattern.length()));
        }
        boolean isAnchored = pattern.length() > 0 && pattern.at(0) == '^';
        Pattern matcher = new Pattern(call, text, pattern);
        int last = isAnchored ? from : text.length();
        for (int at = from; at <= last; at++) {
            int end = matcher.match(at, isAnchored ? 1 : 0);
            if (end != Pattern.NOT_FOUND) {
                return wantsPosition ? withPositions(matcher, at, end) : matcher.allCaptures(at, end);
            }
        }
        return Call.results(LuaNil.NIL);
    }

    private static LuaValue[] withPositions(Pattern matcher, int from, int to) {
        LuaValue[] all = new LuaValue[2 + matcher.captures()];
        all[0] = LuaNumber.of(from + 1);
        all[1] = LuaNumber.of(to);
        for (int i = 2; i < all.length; i++) {
            all[i] = matcher.capture(i - 2, from, to);
        }
        return all;
    }

    private static int indexOf(byte[] text, byte[] wanted, int from, Call call) {
        for (int at = from; at <= text.length - wanted.length; at++) {
            call.meter().step();
            int same = Arrays.mismatch(text, at, at + wanted.length, wanted, 0, wanted.length);
            if (same < 0) {
                return at;
            }
        }
        return -1;
    }

    private static LuaValue[] matches(Call call) {
        LuaString text = call.string(1);
        LuaString pattern = call.string(2);
        int[] next = {0};
        return Call.results(new NativeFunction(iteration -> {
            Pattern matcher = new Pattern(iteration, text, pattern);
            for (int at = next[0]; at <= text.length(); at++) {
                int end = matcher.match(at, 0);
                if (end != Pattern.NOT_FOUND) {
                    next[0] = end == at ? end + 1 : end;
                    return matcher.allCaptures(at, end);
                }
            }
            next[0] = text.length() + 1;
            return Call.results(LuaNil.NIL);
        }));
    }
}
