package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaFunction;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import java.util.Objects;

/// Implements `string.gsub`.
final class Substitution {
    private final Call call;
    private final LuaString text;
    private final Pattern pattern;
    private final LuaValue replacement;
    private final LuaBuffer result;

    private Substitution(Call call) {
        this.call = call;
        this.text = call.string(1);
        this.pattern = new Pattern(call, text, call.string(2));
        this.replacement = call.get(3);
        this.result = new LuaBuffer(call.meter());
    }

    static LuaValue[] run(Call call) {
        Substitution substitution = new Substitution(call);
        LuaString pattern = call.string(2);
        int max = (int) call.integer(4, call.string(1).length() + 1L);
        if (Call.text(call.get(3)) == null
                && !(call.get(3) instanceof LuaFunction)
                && !(call.get(3) instanceof LuaTable)) {
            throw call.badArgument(3, "string/function/table expected");
        }
        boolean isAnchored = pattern.length() > 0 && pattern.at(0) == '^';
        int count = substitution.replace(isAnchored, max);
        return Call.results(substitution.result.string(), LuaNumber.of(count));
    }

    private int replace(boolean isAnchored, int max) {
        int at = 0;
        int count = 0;
        while (count < max) {
            int end = pattern.match(at, isAnchored ? 1 : 0);
            if (end != Pattern.NOT_FOUND) {
                count++;
                addReplacement(at, end);
            }
            if (end != Pattern.NOT_FOUND && end > at) {
                at = end;
            } else if (at < text.length()) {
                result.add(text.at(at++));
            } else {
                break;
            }
            if (isAnchored) {
                break;
            }
        }
        result.add(text.bytes(), at, text.length() - at);
        return count;
    }

    private void addReplacement(int from, int to) {
        LuaValue value = switch (replacement) {
            case LuaTable table -> call.machine().element(table, pattern.capture(0, from, to));
            case LuaFunction function -> {
                LuaValue[] results = call.machine().call(function, pattern.allCaptures(from, to));
                yield results.length == 0 ? LuaNil.NIL : results[0];
            }
            default -> {
                addTemplate(Objects.requireNonNull(Call.text(replacement)), from, to);
                yield LuaString.EMPTY;
            }
        };
        if (!value.isTrue()) {
            result.add(text.bytes(), from, to - from);
            return;
        }
        LuaString replaced = Call.text(value);
        if (replaced == null) {
            throw call.error("invalid replacement value (a " + value.typeName() + ")");
        }
        result.add(replaced);
    }

    /// Appends a `gsub` replacement string, expanding `%1` to `%9` to captures and `%0` to the whole match.
    private void addTemplate(LuaString template, int from, int to) {
        int i = 0;
        while (i < template.length()) {
            int c = template.at(i++);
            if (c != '%') {
                result.add(c);
                continue;
            }
            int next = i < template.length() ? template.at(i) : 0;
            i++;
            if (next < '0' || next > '9') {
                result.add(next);
            } else if (next == '0') {
                result.add(text.bytes(), from, to - from);
            } else {
                result.add(Objects.requireNonNull(Call.text(pattern.capture(next - '1', from, to))));
            }
        }
    }
}
