package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaUserdata;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.NumberText;

/// Implements `cjson.encode`.
final class JsonWriter {
    /// A hard nesting limit that bounds recursion, whatever depth a script has configured.
    static final int MAX_LEVELS = 1000;

    private static final int NO_ARRAY = -1;

    private final Call call;
    private final JsonLibrary settings;
    private final LuaBuffer out;
    private int levels;

    JsonWriter(Call call, JsonLibrary settings) {
        this.call = call;
        this.settings = settings;
        this.out = new LuaBuffer(call.meter());
    }

    LuaString write(LuaValue value) {
        add(value);
        return out.string();
    }

    private LuaError refused(LuaValue value, String why) {
        return call.error("Cannot serialise " + value.typeName() + ": " + why);
    }

    private void add(LuaValue value) {
        call.meter().step();
        switch (value) {
            case LuaString text -> add(text);
            case LuaNumber number -> add(number);
            case LuaBoolean truth -> out.add(truth.isTrue() ? "true" : "false");
            case LuaNil _, LuaUserdata _ -> out.add("null");
            case LuaTable table -> add(table);
            default -> throw refused(value, "type not supported");
        }
    }

    private void add(LuaNumber number) {
        double value = number.value();
        if (!Double.isNaN(value) && !Double.isInfinite(value)) {
            out.add(NumberText.general(value, settings.digits, false));
        } else if (settings.invalidNumbers == JsonLibrary.AS_NULL) {
            out.add("null");
        } else if (settings.invalidNumbers == JsonLibrary.REFUSED) {
            throw refused(number, "must not be NaN or Inf");
        } else {
            out.add(Double.isNaN(value) ? "NaN" : value > 0 ? "Infinity" : "-Infinity");
        }
    }

    private void add(LuaString text) {
        out.add('"');
        int written = 0;
        for (int i = 0; i < text.length(); i++) {
            int c = text.at(i);
            if (c < ' ' || c == '"' || c == '\\' || c == '/' || c == 127) {
                out.add(text.bytes(), written, i - written);
                addEscaped(c);
                written = i + 1;
            }
        }
        out.add(text.bytes(), written, text.length() - written).add('"');
    }

    private void addEscaped(int c) {
        switch (c) {
            case '"', '\\', '/' -> out.add('\\').add(c);
            case '\b' -> out.add("\\b");
            case '\t' -> out.add("\\t");
            case '\n' -> out.add("\\n");
            case '\f' -> out.add("\\f");
            case '\r' -> out.add("\\r");
            default -> out.add("\\u00").add(Character.forDigit(c >> 4, 16)).add(Character.forDigit(c & 15, 16));
        }
    }

    private void add(LuaTable table) {
        if (++levels > Math.min(MAX_LEVELS, settings.maxWriteLevels)) {
            throw call.error("Cannot serialise, excessive nesting (" + levels + ")");
        }
        int length = arrayLength(table);
        if (length > 0) {
            out.add('[');
            for (int i = 1; i <= length; i++) {
                if (i > 1) {
                    out.add(',');
                }
                add(table.get(i));
            }
            out.add(']');
        } else {
            addObject(table);
        }
        levels--;
    }

    private void addObject(LuaTable table) {
        out.add('{');
        boolean isFirst = true;
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            if (!isFirst) {
                out.add(',');
            }
            isFirst = false;
            switch (table.keyAt(slot)) {
                case LuaString text -> add(text);
                case LuaNumber number -> {
                    out.add('"');
                    add(number);
                    out.add('"');
                }
                default -> throw refused(table.keyAt(slot), "table key must be a number or string");
            }
            out.add(':');
            add(table.valueAt(slot));
        }
        out.add('}');
    }

    /// Returns the largest key if the table encodes as a JSON array, 0 if it is empty, and otherwise `NO_ARRAY`.
    private int arrayLength(LuaTable table) {
        double largest = 0;
        long elements = 0;
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            if (!(table.keyAt(slot) instanceof LuaNumber key)
                    || key.value() < 1
                    || key.value() != Math.floor(key.value())) {
                return NO_ARRAY;
            }
            largest = Math.max(largest, key.value());
            elements++;
        }
        boolean isSparse = settings.sparseRatio > 0
                && largest > (double) elements * settings.sparseRatio
                && largest > settings.sparseLength;
        if (isSparse && !settings.convertsSparseArrays) {
            throw refused(table, "excessively sparse array");
        }
        return isSparse ? NO_ARRAY : (int) largest;
    }
}
