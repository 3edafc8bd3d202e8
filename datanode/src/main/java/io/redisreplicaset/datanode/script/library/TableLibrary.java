package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaFunction;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;

/// The Lua `table` library.
final class TableLibrary {
    private TableLibrary() {}

    static void install(LuaVm machine) {
        Library.named(machine, "table")
                .add("concat", TableLibrary::concat)
                .add("foreach", TableLibrary::forEach)
                .add("foreachi", TableLibrary::forEachIndex)
                .add("getn", call -> Call.result(call.table(1).length()))
                .add("insert", TableLibrary::insert)
                .add("maxn", TableLibrary::largest)
                .add("remove", TableLibrary::remove)
                .add("setn", call -> {
                    call.table(1);
                    throw call.error("'setn' is obsolete");
                })
                .add("sort", Sorting::run);
    }

    private static LuaValue[] concat(Call call) {
        LuaTable table = call.table(1);
        LuaString between = call.isAbsent(2) ? LuaString.EMPTY : call.string(2);
        int from = (int) call.integer(3, 1);
        int to = (int) call.integer(4, table.length());
        LuaBuffer text = new LuaBuffer(call.meter());
        for (long i = from; i <= to; i++) {
            call.meter().step();
            LuaString part = Call.text(table.get((int) i));
            if (part == null) {
                throw call.error("invalid value (" + table.get((int) i).typeName() + ") at index " + i
                        + " in table for 'concat'");
            }
            text.add(part);
            if (i < to) {
                text.add(between);
            }
        }
        return Call.results(text.string());
    }

    private static LuaValue[] forEach(Call call) {
        LuaTable table = call.table(1);
        LuaFunction function = call.function(2);
        LuaValue[] entry = table.next(LuaNil.NIL);
        while (!entry[0].isNil()) {
            LuaValue[] results = call.machine().call(function, entry);
            if (results.length > 0 && !results[0].isNil()) {
                return Call.results(results[0]);
            }
            entry = table.next(entry[0]);
        }
        return Call.nothing();
    }

    private static LuaValue[] forEachIndex(Call call) {
        LuaTable table = call.table(1);
        LuaFunction function = call.function(2);
        int length = table.length();
        for (int i = 1; i <= length; i++) {
            LuaValue[] results = call.machine().call(function, LuaNumber.of(i), table.get(i));
            if (results.length > 0 && !results[0].isNil()) {
                return Call.results(results[0]);
            }
        }
        return Call.nothing();
    }

    private static LuaValue[] insert(Call call) {
        LuaTable table = call.table(1);
        int end = table.length() + 1;
        int position = end;
        if (call.count() == 3) {
            position = (int) call.integer(2);
            for (int i = Math.max(end, position); i > position; i--) {
                call.meter().step();
                table.set(i, table.get(i - 1));
            }
        } else if (call.count() != 2) {
            throw call.error("wrong number of arguments to 'insert'");
        }
        table.set(position, call.get(call.count()));
        return Call.nothing();
    }

    private static LuaValue[] remove(Call call) {
        LuaTable table = call.table(1);
        int length = table.length();
        int position = (int) call.integer(2, length);
        if (position < 1 || position > length) {
            return Call.nothing();
        }
        LuaValue removed = table.get(position);
        for (int i = position; i < length; i++) {
            call.meter().step();
            table.set(i, table.get(i + 1));
        }
        table.set(length, LuaNil.NIL);
        return Call.results(removed);
    }

    private static LuaValue[] largest(Call call) {
        LuaTable table = call.table(1);
        double largest = 0;
        for (int position = table.occupied(0); position >= 0; position = table.occupied(position + 1)) {
            if (table.keyAt(position) instanceof LuaNumber key) {
                largest = Math.max(largest, key.value());
            }
        }
        return Call.result(largest);
    }
}
