package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Implements Lua's operators and indexing. Tries numbers first, then numeric strings, then metamethods.
final class Operators {
    /// The maximum length of an `__index` or `__newindex` chain.
    private static final int MAX_REFERENCES = 100;

    private static final LuaString INDEX = LuaString.of("__index");
    private static final LuaString NEW_INDEX = LuaString.of("__newindex");
    private static final LuaString NEGATE = LuaString.of("__unm");
    private static final LuaString EQUAL = LuaString.of("__eq");
    private static final LuaString LESS = LuaString.of("__lt");
    private static final LuaString AT_MOST = LuaString.of("__le");
    private static final LuaString CONCATENATE = LuaString.of("__concat");

    /// Metamethod names in opcode order, starting at [Op#ADD].
    private static final LuaString[] ARITHMETIC = {
        LuaString.of("__add"),
        LuaString.of("__sub"),
        LuaString.of("__mul"),
        LuaString.of("__div"),
        LuaString.of("__mod"),
        LuaString.of("__pow")
    };

    private final LuaVm machine;

    Operators(LuaVm machine) {
        this.machine = machine;
    }

    /// Coerces a number or numeric string to a number. Returns null for anything else.
    static @Nullable LuaNumber number(LuaValue value) {
        if (value instanceof LuaNumber number) {
            return number;
        }
        return value instanceof LuaString text ? NumberText.parse(text) : null;
    }

    // ---- Looking up metamethods, and building type errors

    /// Returns the value's metamethod for `event`, or `nil`.
    LuaValue meta(LuaValue value, LuaString event) {
        LuaTable metatable = machine.metatable(value);
        return metatable == null ? LuaNil.NIL : metatable.get(event);
    }

    private LuaValue first(LuaValue function, LuaValue... arguments) {
        LuaValue[] results = machine.call(function, arguments);
        return results.length == 0 ? LuaNil.NIL : results[0];
    }

    /// Builds Lua's "attempt to …" error for a value of the wrong type.
    ///
    /// @param operand the instruction operand to name in the message, or -1 for none
    private LuaError wrongType(LuaValue value, int operand, String action) {
        Subject subject = operand < 0 ? null : machine.operand(operand);
        String what = "a " + value.typeName() + " value";
        return new LuaError("attempt to " + action + " " + (subject == null ? what : subject + " (" + what + ")"));
    }

    LuaError notCallable(LuaValue value) {
        return wrongType(value, 0, "call");
    }

    // ---- Reading and assigning indexed elements

    LuaValue element(LuaValue object, LuaValue key) {
        if (object instanceof LuaTable table) {
            LuaValue value = table.get(key);
            if (!value.isNil() || table.metatable() == null) {
                return value;
            }
        }
        return inheritedElement(object, key);
    }

    /// Follows the `__index` chain of an object that does not have the key itself.
    private LuaValue inheritedElement(LuaValue object, LuaValue key) {
        LuaValue from = object;
        for (int i = 0; i < MAX_REFERENCES; i++) {
            LuaValue value = i > 0 && from instanceof LuaTable table ? table.get(key) : LuaNil.NIL;
            if (!value.isNil()) {
                return value;
            }
            LuaValue handler = meta(from, INDEX);
            if (handler.isNil()) {
                if (from instanceof LuaTable) {
                    return LuaNil.NIL;
                }
                throw wrongType(from, i == 0 ? 1 : -1, "index");
            }
            if (handler instanceof LuaFunction) {
                return first(handler, from, key);
            }
            from = handler;
        }
        throw new LuaError("loop in gettable");
    }

    void setElement(LuaValue object, LuaValue key, LuaValue value) {
        LuaValue to = object;
        for (int i = 0; i < MAX_REFERENCES; i++) {
            LuaValue handler;
            if (to instanceof LuaTable table) {
                handler = table.metatable() == null
                                || table.isReadOnly()
                                || !table.get(key).isNil()
                        ? LuaNil.NIL
                        : meta(table, NEW_INDEX);
                if (handler.isNil()) {
                    table.set(key, value);
                    return;
                }
            } else {
                handler = meta(to, NEW_INDEX);
                if (handler.isNil()) {
                    throw wrongType(to, i == 0 ? 0 : -1, "index");
                }
            }
            if (handler instanceof LuaFunction) {
                machine.call(handler, to, key, value);
                return;
            }
            to = handler;
        }
        throw new LuaError("loop in settable");
    }

    // ---- Evaluating arithmetic and length operators

    LuaValue arithmetic(int op, LuaValue left, LuaValue right) {
        LuaNumber one = number(left);
        LuaNumber other = number(right);
        if (one != null && other != null) {
            return LuaNumber.of(calculate(op, one.value(), other.value()));
        }
        LuaString event = ARITHMETIC[op - Op.ADD];
        LuaValue handler = meta(left, event);
        if (handler.isNil()) {
            handler = meta(right, event);
        }
        if (!handler.isNil()) {
            return first(handler, left, right);
        }
        throw one == null ? wrongType(left, 1, "perform arithmetic on") : wrongType(right, 2, "perform arithmetic on");
    }

    private static double calculate(int op, double left, double right) {
        return switch (op) {
            case Op.ADD -> left + right;
            case Op.SUBTRACT -> left - right;
            case Op.MULTIPLY -> left * right;
            case Op.DIVIDE -> left / right;
            case Op.MODULO -> left - Math.floor(left / right) * right;
            default -> LuaNumber.power(left, right);
        };
    }

    LuaValue negate(LuaValue value) {
        LuaNumber number = number(value);
        if (number != null) {
            return LuaNumber.of(-number.value());
        }
        LuaValue handler = meta(value, NEGATE);
        if (handler.isNil()) {
            throw wrongType(value, 1, "perform arithmetic on");
        }
        return first(handler, value, value);
    }

    LuaValue length(LuaValue value) {
        return switch (value) {
            case LuaTable table -> LuaNumber.of(table.length());
            case LuaString text -> LuaNumber.of(text.length());
            default -> throw wrongType(value, 1, "get length of");
        };
    }

    // ---- Comparing values for equality and order

    @SuppressWarnings("ReferenceEquality") // __eq is not called for identical tables
    boolean areEqual(LuaValue left, LuaValue right) {
        if (left instanceof LuaTable && right instanceof LuaTable && left != right) {
            LuaValue handler = common(left, right, EQUAL);
            return !handler.isNil() && first(handler, left, right).isTrue();
        }
        return LuaValue.areEqual(left, right);
    }

    /// Returns the metamethod for `event` if both values have the same one, otherwise `nil`.
    private LuaValue common(LuaValue left, LuaValue right, LuaString event) {
        LuaValue handler = meta(left, event);
        return LuaValue.areEqual(handler, meta(right, event)) ? handler : LuaNil.NIL;
    }

    boolean isLess(LuaValue left, LuaValue right) {
        if (left instanceof LuaNumber one && right instanceof LuaNumber other) {
            return one.value() < other.value();
        }
        if (left instanceof LuaString one && right instanceof LuaString other) {
            return one.compareTo(other) < 0;
        }
        LuaValue handler = common(left, right, LESS);
        if (handler.isNil()) {
            throw incomparable(left, right);
        }
        return first(handler, left, right).isTrue();
    }

    boolean isAtMost(LuaValue left, LuaValue right) {
        if (left instanceof LuaNumber one && right instanceof LuaNumber other) {
            return one.value() <= other.value();
        }
        if (left instanceof LuaString one && right instanceof LuaString other) {
            return one.compareTo(other) <= 0;
        }
        LuaValue handler = common(left, right, AT_MOST);
        if (!handler.isNil()) {
            return first(handler, left, right).isTrue();
        }
        LuaValue opposite = common(right, left, LESS);
        if (opposite.isNil()) {
            throw incomparable(left, right);
        }
        return !first(opposite, right, left).isTrue();
    }

    private static LuaError incomparable(LuaValue left, LuaValue right) {
        String one = left.typeName();
        String other = right.typeName();
        return new LuaError(
                one.equals(other)
                        ? "attempt to compare two " + one + " values"
                        : "attempt to compare " + one + " with " + other);
    }

    // ---- Concatenating strings

    /// Concatenates from right to left, the order in which Lua calls `__concat` metamethods.
    LuaValue concatenate(LuaValue[] parts) {
        int last = parts.length - 1;
        LuaValue joined = parts[last];
        while (last > 0) {
            if (!isText(joined) || !isText(parts[last - 1])) {
                joined = concatenate(parts[last - 1], joined, last);
                last--;
                continue;
            }
            int first = last - 1;
            while (first > 0 && isText(parts[first - 1])) {
                first--;
            }
            parts[last] = joined;
            joined = join(parts, first, last);
            last = first;
        }
        return joined;
    }

    private LuaValue concatenate(LuaValue left, LuaValue right, int rightOperand) {
        LuaValue handler = meta(left, CONCATENATE);
        if (handler.isNil()) {
            handler = meta(right, CONCATENATE);
        }
        if (!handler.isNil()) {
            return first(handler, left, right);
        }
        throw !isText(left)
                ? wrongType(left, rightOperand - 1, "concatenate")
                : wrongType(right, rightOperand, "concatenate");
    }

    private static boolean isText(LuaValue value) {
        return value instanceof LuaString || value instanceof LuaNumber;
    }

    private LuaString join(LuaValue[] parts, int first, int last) {
        long length = 0;
        LuaString[] texts = new LuaString[last - first + 1];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = Objects.requireNonNull(Call.text(parts[first + i]));
            length += texts[i].length();
        }
        machine.meter().charge(length);
        if (length > Integer.MAX_VALUE - 8) {
            throw LuaError.outOfMemory();
        }
        byte[] bytes = new byte[(int) length];
        int at = 0;
        for (LuaString text : texts) {
            System.arraycopy(text.bytes(), 0, bytes, at, text.length());
            at += text.length();
        }
        return new LuaString(bytes);
    }
}
