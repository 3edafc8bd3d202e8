package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Entry;
import io.redisreplicaset.datanode.script.lua.Frame.Guard;
import io.redisreplicaset.datanode.script.lua.Frame.Running;
import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The Lua virtual machine. Not thread-safe.
///
/// Calls between Lua functions use heap-allocated frames, so neither recursion nor coroutines use the JVM stack. The VM
/// is re-entered only when a native function or metamethod calls Lua, with the same nesting limit as in C Lua.
///
/// ```
///   running -> top: Running (a Lua function)
///                   Guard   (pcall: catches errors)
///                   Entry   (a native function waiting for results)
///                   ...
/// ```
public final class LuaVm {
    /// The maximum call depth of one coroutine.
    private static final int MAX_CALLS = 20_000;

    /// The nesting limit for calls from Java back into Lua, such as a `table.sort` comparator. It also limits
    /// nested `coroutine.resume` calls.
    private static final int MAX_NESTED = 198;

    private static final int FRAME_BYTES = 96;
    private static final int REFERENCE_BYTES = 4;

    /// Each Lua library call counts this many bytes against the script's memory limit. This flat amount covers
    /// small results, such as a short string, an iterator or a coroutine.
    private static final int RESULT_BYTES = 64;

    private final Meter meter;
    private final LuaTable globals;
    private final Operators operators = new Operators(this);
    private final Interpreter processor;
    private @Nullable LuaTable stringMetatable;
    private LuaCoroutine running = LuaCoroutine.first();
    private int nested;

    public LuaVm(Meter meter) {
        this.meter = meter;
        this.globals = new LuaTable(meter);
        this.processor = new Interpreter(this, operators, globals);
    }

    public Meter meter() {
        return meter;
    }

    public LuaTable globals() {
        return globals;
    }

    /// The metatable shared by all strings, or null.
    @Nullable
    LuaTable stringMetatable() {
        return stringMetatable;
    }

    public void stringMetatable(LuaTable value) {
        stringMetatable = value;
    }

    /// Returns the value's metatable, or null if it has none.
    public @Nullable LuaTable metatable(LuaValue value) {
        return switch (value) {
            case LuaTable table -> table.metatable();
            case LuaString _ -> stringMetatable;
            default -> null;
        };
    }

    public boolean isLess(LuaValue left, LuaValue right) {
        return operators.isLess(left, right);
    }

    public LuaValue element(LuaValue object, LuaValue key) {
        return operators.element(object, key);
    }

    public LuaCoroutine running() {
        return running;
    }

    /// Whether the script's main coroutine is running.
    public boolean isInMainCoroutine() {
        return running.resumer == null;
    }

    // ---- Calling Lua functions from Java

    /// Runs a compiled script.
    ///
    /// @throws LuaError if the script fails
    public LuaValue[] run(Prototype script) {
        return call(new Closure(script));
    }

    /// Resets the call stack, which an aborted script may have left non-empty.
    public void reset() {
        running = LuaCoroutine.first();
        nested = 0;
    }

    /// The current source line, or 0 if no Lua function is running.
    public int line() {
        Frame frame = running.top;
        while (frame != null && !(frame instanceof Running)) {
            frame = frame.below;
        }
        return frame instanceof Running function ? function.line() : 0;
    }

    /// Calls a function and runs it to completion.
    ///
    /// @throws LuaError if the function fails
    public LuaValue[] call(LuaValue function, LuaValue... arguments) {
        nest();
        try {
            if (function instanceof NativeFunction known && known.intrinsic == null) {
                return runNative(known, arguments);
            }
            Entry entry = new Entry(running.top);
            running.top = entry;
            attempt(() -> begin(function, arguments));
            while (!entry.isDone) {
                attempt(() -> processor.run((Running) Objects.requireNonNull(running.top)));
            }
            return entry.results;
        } finally {
            nested--;
        }
    }

    /// Counts one level of VM re-entry and checks the limit. The caller must decrement `nested` afterwards.
    private void nest() {
        if (nested >= MAX_NESTED) {
            throw new LuaError("C stack overflow");
        }
        nested++;
    }

    private void attempt(Runnable part) {
        try {
            part.run();
        } catch (LuaError error) {
            unwind(error);
        }
    }

    // ---- Entering call frames, and returning their results

    @Nullable
    Frame top() {
        return running.top;
    }

    /// Starts a function call. For a Lua function, this pushes a stack frame. A function written in Java runs
    /// immediately.
    void begin(LuaValue function, LuaValue[] arguments) {
        meter.step();
        switch (function) {
            case Closure closure -> enter(closure, arguments, 0, arguments.length);
            case NativeFunction known when known.intrinsic == null -> deliver(runNative(known, arguments));
            case NativeFunction known -> {
                nest();
                try {
                    runIntrinsic(known, arguments);
                } finally {
                    nested--;
                }
            }
            default -> {
                LuaValue handler = operators.meta(function, LuaString.of("__call"));
                if (!(handler instanceof LuaFunction)) {
                    throw operators.notCallable(function);
                }
                begin(handler, with(function, arguments));
            }
        }
    }

    /// Calls a Lua function with the `count` values of `source` that start at `from`.
    void enter(Closure closure, LuaValue[] source, int from, int count) {
        meter.step();
        Frame below = running.top;
        if (below != null && below.depth >= MAX_CALLS) {
            throw new LuaError("stack overflow");
        }
        int references = closure.prototype.registers() + count;
        meter.charge(FRAME_BYTES + (long) references * REFERENCE_BYTES);
        running.top = new Running(below, closure, source, from, count);
    }

    /// Performs a tail call: replaces the running function's frame with the callee's.
    void replace(Running frame, Closure closure, LuaValue[] arguments) {
        frame.closeUpvalues(0);
        running.top = frame.below;
        enter(closure, arguments, 0, arguments.length);
    }

    private LuaValue[] runNative(NativeFunction function, LuaValue[] arguments) {
        try {
            meter.charge(RESULT_BYTES);
            return function.body.run(new Call(this, arguments));
        } catch (LuaError error) {
            // Add an empty location, so that the VM does not prefix `script:line:` later. A library function that wants
            // this prefix adds it itself.
            error.addLocation("", meter);
            throw error;
        }
    }

    /// Returns from the running function.
    void finish(Running frame, LuaValue[] results) {
        frame.closeUpvalues(0);
        running.top = frame.below;
        deliver(results);
    }

    /// Returns the `count` registers that start at `from`. A Lua caller gets them without a temporary array.
    void finish(Running frame, int from, int count) {
        if (frame.below instanceof Running caller) {
            frame.closeUpvalues(0);
            running.top = caller;
            caller.receive(frame.registers, from, count);
        } else {
            finish(frame, frame.values(from, count, false));
        }
    }

    /// Passes results to the calling frame, or to the resumer if the coroutine has finished.
    private void deliver(LuaValue[] results) {
        LuaValue[] passed = results;
        while (true) {
            switch (running.top) {
                case Running frame -> {
                    frame.receive(passed, 0, passed.length);
                    return;
                }
                case Guard guard -> {
                    running.top = guard.below;
                    passed = with(LuaBoolean.TRUE, passed);
                }
                case Entry entry -> {
                    running.top = entry.below;
                    entry.results = passed;
                    entry.isDone = true;
                    return;
                }
                case null -> passed = leaveCoroutine(passed);
            }
        }
    }

    private static LuaValue[] with(LuaValue first, LuaValue[] rest) {
        LuaValue[] all = new LuaValue[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    // ---- Unwinding the stack on an error, and describing its location

    /// Pops frames until one catches the error.
    ///
    /// @throws LuaError if unwinding reaches a native caller first
    private void unwind(LuaError error) {
        error.addLocation(location(0), meter);
        while (true) {
            switch (running.top) {
                case Running frame -> {
                    error.happenedAt(frame.prototype.chunk(), frame.line());
                    frame.closeUpvalues(0);
                    running.top = frame.below;
                }
                case Guard guard -> {
                    running.top = guard.below;
                    deliver(caught(guard, error));
                    return;
                }
                case Entry entry -> {
                    running.top = entry.below;
                    throw error;
                }
                case null -> {
                    LuaCoroutine failed = running;
                    running = Objects.requireNonNull(failed.resumer);
                    failed.resumer = null;
                    if (!failed.isWrapped) {
                        deliver(Call.results(LuaBoolean.FALSE, error.value()));
                        return;
                    }
                    error.prependLocation(location(0), meter);
                }
            }
        }
    }

    private LuaValue[] caught(Guard guard, LuaError error) {
        LuaValue handler = guard.handler;
        if (handler == null) {
            // Redis errors are tables, but for compatibility pcall returns only their message.
            LuaValue text = error.value() instanceof LuaTable table ? table.get("err") : LuaNil.NIL;
            return Call.results(LuaBoolean.FALSE, text.isNil() ? error.value() : text);
        }
        try {
            LuaValue[] results = call(handler, error.value());
            return Call.results(LuaBoolean.FALSE, results.length == 0 ? LuaNil.NIL : results[0]);
        } catch (LuaError _) {
            return Call.results(LuaBoolean.FALSE, LuaString.of("error in error handling"));
        }
    }

    /// Returns the `script:line: ` prefix for an error message, or empty if the frame is not a Lua function's.
    ///
    /// @param level 0 or 1 for the top frame; each further level is one caller up
    public String location(int level) {
        Frame frame = running.top;
        for (int i = 1; i < level && frame != null; i++) {
            frame = frame.below;
        }
        return frame instanceof Running function
                ? Prototype.shown(function.prototype.chunk()) + ":" + function.line() + ": "
                : "";
    }

    /// The name by which the script called the running native function, or null if Lua code did not call it.
    @Nullable
    Subject called() {
        return operand(0);
    }

    /// The variable name of an operand of the current instruction, for error messages.
    @Nullable
    Subject operand(int operand) {
        return running.top instanceof Running frame ? frame.prototype.subject(frame.at, operand) : null;
    }

    // ---- Running pcall, and resuming and suspending coroutines

    private void runIntrinsic(NativeFunction function, LuaValue[] arguments) {
        Call call = new Call(this, arguments);
        switch (Objects.requireNonNull(function.intrinsic)) {
            case GUARD -> {
                running.top = new Guard(running.top, null);
                begin(
                        call.get(1),
                        arguments.length == 0 ? arguments : Arrays.copyOfRange(arguments, 1, arguments.length));
            }
            case GUARD_WITH_HANDLER -> {
                LuaValue handler = call.any(2);
                running.top = new Guard(running.top, handler);
                begin(call.get(1), Frame.NO_VALUES);
            }
            case RESUME -> {
                if (!(call.get(1) instanceof LuaCoroutine coroutine)) {
                    throw call.badArgument(1, "coroutine expected");
                }
                String refusal = refusal(coroutine);
                if (refusal != null) {
                    deliver(Call.results(LuaBoolean.FALSE, LuaString.of(refusal)));
                } else {
                    resume(coroutine, Arrays.copyOfRange(arguments, 1, arguments.length));
                }
            }
            case RESUME_WRAPPED -> {
                LuaCoroutine coroutine = Objects.requireNonNull(function.wrapped);
                String refusal = refusal(coroutine);
                if (refusal != null) {
                    throw call.error(refusal);
                }
                resume(coroutine, arguments);
            }
            case YIELD -> suspend(arguments);
        }
    }

    private @Nullable String refusal(LuaCoroutine coroutine) {
        String status = coroutine.status(running);
        return status.equals("suspended") ? null : "cannot resume " + status + " coroutine";
    }

    private void resume(LuaCoroutine coroutine, LuaValue[] arguments) {
        if (running.depth >= MAX_NESTED) {
            throw new LuaError("C stack overflow");
        }
        coroutine.depth = running.depth + 1;
        coroutine.resumer = running;
        running = coroutine;
        LuaFunction body = coroutine.body;
        if (body == null) {
            deliver(arguments);
        } else {
            coroutine.body = null;
            begin(body, arguments);
        }
    }

    private void suspend(LuaValue[] results) {
        boolean hasWaiting = running.resumer == null;
        for (Frame frame = running.top; frame != null; frame = frame.below) {
            hasWaiting |= frame instanceof Entry;
        }
        if (hasWaiting) {
            LuaError error = new LuaError("attempt to yield across metamethod/C-call boundary");
            error.addLocation("", meter);
            throw error;
        }
        deliver(leaveCoroutine(results));
    }

    /// Switches back to the resumer when the running coroutine yields or finishes.
    ///
    /// @return the results of the resume call
    private LuaValue[] leaveCoroutine(LuaValue[] results) {
        LuaCoroutine left = running;
        running = Objects.requireNonNull(left.resumer);
        left.resumer = null;
        return left.isWrapped ? results : with(LuaBoolean.TRUE, results);
    }
}
