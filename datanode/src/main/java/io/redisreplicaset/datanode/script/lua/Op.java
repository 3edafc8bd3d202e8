package io.redisreplicaset.datanode.script.lua;

/// The VM's opcodes. Each instruction has three operands: a, b and c.
///
/// A *register* is a slot in the running function's frame. A *value* is a register, or a constant if the operand is
/// negative. *Open values* are the results of a call or `...` whose count is known only at run time.
final class Op {
    /// Copies operand b, a register or a constant, to register a.
    static final int MOVE = 0;
    /// Sets b registers, starting at a, to nil.
    static final int CLEAR = 1;
    /// Loads upvalue b into register a.
    static final int GET_CAPTURED = 2;
    /// Stores operand b in the closure's captured variable (upvalue) number a.
    static final int SET_CAPTURED = 3;
    /// Loads a global variable into register a. Operand b holds the variable's name.
    static final int GET_GLOBAL = 4;
    /// Assigns a global variable. Operand a holds its name, and operand b its new value.
    static final int SET_GLOBAL = 5;
    /// Loads `b[c]` into register a; b and c are registers or constants.
    static final int GET_ELEMENT = 6;
    /// Assigns `a[b] = c`; all operands are registers or constants.
    static final int SET_ELEMENT = 7;
    /// Prepares a method call: loads `b[c]` into register a, and b (`self`) into register a+1.
    static final int GET_METHOD = 8;

    /// Creates a table in register a, sized for b array entries and c hash entries.
    static final int NEW_TABLE = 9;
    /// Appends a batch of list items to the table in register a, for a constructor like `{1, 2, 3}`. The items
    /// start at register b. Operand c packs two numbers: (items stored earlier) * [#COUNT_LIMIT] + (items in this
    /// batch).
    static final int SET_ELEMENTS = 10;
    /// Appends list items to a table like `SET_ELEMENTS`, when the last item yields several values, as in `{1,
    /// f()}` or `{...}`.
    static final int SET_ELEMENTS_OPEN = 11;
    /// Creates a closure of nested function b in register a.
    static final int NEW_FUNCTION = 12;
    /// Ends the scope of the local variables from register a upwards. Those that closures have captured (upvalues)
    /// are copied out of the registers, so the closures can still use them.
    static final int CLOSE_UPVALUES = 13;

    // Stores `b + c` in register a. The binary operators below use their operands in the same way.
    static final int ADD = 14;
    static final int SUBTRACT = 15;
    static final int MULTIPLY = 16;
    static final int DIVIDE = 17;
    static final int MODULO = 18;
    static final int POWER = 19;
    static final int EQUAL = 20;
    static final int UNEQUAL = 21;
    static final int LESS = 22;
    static final int AT_MOST = 23;

    // Stores `-b` in register a. The unary operators below use their operands in the same way.
    static final int NEGATE = 24;
    static final int NOT = 25;
    static final int LENGTH = 26;
    /// Concatenates c registers, starting at b, into register a.
    static final int CONCATENATE = 27;

    /// Jumps to instruction a.
    static final int JUMP = 28;
    /// Jumps if operand b is false or nil. Operand a is the target address.
    static final int JUMP_UNLESS = 29;
    /// Jumps if operand b is neither false nor nil. Operand a is the target address.
    static final int JUMP_IF = 30;

    // Jumps to address a unless operands b and c are equal. The next three opcodes do the same for `~=`, `<` and `<=`.
    static final int JUMP_UNLESS_EQUAL = 31;
    static final int JUMP_UNLESS_UNEQUAL = 32;
    static final int JUMP_UNLESS_LESS = 33;
    static final int JUMP_UNLESS_AT_MOST = 34;

    /// Calls the function in register a, with the next b registers as arguments. The first c results are stored
    /// from register a onwards. If c is [#OPEN], all results are passed to the next instruction instead.
    static final int CALL = 35;
    /// Calls a function like `CALL`, when the last argument yields several values, as in `f(1, g())` or `f(...)`.
    static final int CALL_OPEN = 36;
    /// A tail call: the callee replaces the running function.
    static final int TAIL_CALL = 37;
    static final int TAIL_CALL_OPEN = 38;
    /// Returns from the function. Operand a is the register of the first result, and operand b is the number of
    /// results.
    static final int RETURN = 39;
    /// Like `RETURN`, but also returns all values of a trailing call or `...`.
    static final int RETURN_OPEN = 40;
    /// Copies the first b values of Lua's `...` to the registers from a onwards. If b is [#OPEN], all values are
    /// passed to the next instruction instead.
    static final int GET_VARARGS = 41;
    /// Creates a table of the varargs in register a.
    static final int GET_VARARGS_TABLE = 42;

    /// Starts a numeric `for` with start, limit and step in registers a, a+1 and a+2. Jumps to b if there are no
    /// iterations.
    static final int BEGIN_FOR = 43;
    /// Advances a numeric `for`, and jumps to instruction b if another iteration follows.
    static final int NEXT_FOR = 44;
    /// Calls the iterator in register a like `CALL`, but stores the c results starting at register a+3.
    static final int CALL_ITERATOR = 45;
    /// Jumps to instruction b if the iterator's first result is not nil.
    static final int NEXT_ITERATOR = 46;

    /// A count that means "all values", like `LUA_MULTRET` in C Lua.
    static final int OPEN = -1;

    /// A table constructor stores its list items in batches of this size.
    static final int ELEMENTS_AT_ONCE = 50;

    static final int COUNT_LIMIT = 64;

    private Op() {}
}
