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

    /// Calls up to this depth reuse their frames. A deeper recursion frees its memory as it returns.
    private static final int REUSED_FRAMES = 32;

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

    /// The last frame that the main coroutine used at each depth.
    private final @Nullable Running[] reusable = new Running[REUSED_FRAMES];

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

    /// Sets the metatable shared by all strings.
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
        Arrays.fill(reusable, null);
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
            try {
                begin(function, arguments);
            } catch (LuaError error) {
                unwind(error);
            }
            while (!entry.isDone) {
                interpret();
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

    private void interpret() {
        try {
            processor.run((Running) Objects.requireNonNull(running.top));
        } catch (LuaError error) {
            unwind(error);
        }
    }

    // ---- Entering call frames, and returning their results

    /// Starts a function call. For a Lua function, this pushes a stack frame. A function written in Java runs
    /// immediately.
    void begin(LuaValue function, LuaValue[] arguments) {
        meter.step();
        switch (function) {
            case Closure closure -> enter(closure, arguments);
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

    /// Starts a call of a Lua function with the `count` registers of `caller` that start at `from`.
    ///
    /// @return the function's frame
    Running begin(Closure closure, Running caller, int from, int count) {
        meter.step();
        Running frame = push(caller, closure, count);
        int named = closure.prototype.parameters();
        frame.store(0, named, caller, from, count);
        if (count > named && closure.prototype.isVararg()) {
            frame.varargs = caller.values(from + named, count - named, false);
        }
        return frame;
    }

    private void enter(Closure closure, LuaValue[] arguments) {
        Running frame = push(running.top, closure, arguments.length);
        int named = closure.prototype.parameters();
        frame.store(0, named, arguments);
        if (closure.prototype.isVararg() && arguments.length > named) {
            frame.varargs = Arrays.copyOfRange(arguments, named, arguments.length);
        }
    }

    private Running push(@Nullable Frame below, Closure closure, int arguments) {
        if (below != null && below.depth >= MAX_CALLS) {
            throw new LuaError("stack overflow");
        }
        int references = closure.prototype.registers() + arguments;
        meter.charge(FRAME_BYTES + (long) references * REFERENCE_BYTES);
        Running frame = frameAbove(below, closure.prototype);
        frame.start(below, closure);
        running.top = frame;
        return frame;
    }

    private Running frameAbove(@Nullable Frame below, Prototype prototype) {
        if (below == null || below.depth >= REUSED_FRAMES || !isInMainCoroutine()) {
            return newFrame(below, prototype);
        }
        Running frame = reusable[below.depth];
        if (frame == null || frame.numbers.length < prototype.registers()) {
            frame = newFrame(below, prototype);
            reusable[below.depth] = frame;
        }
        return frame;
    }

    private Running newFrame(@Nullable Frame below, Prototype prototype) {
        meter.charge((long) prototype.registers() * Double.BYTES);
        return new Running(below, prototype);
    }

    /// Removes the running function's frame from the stack.
    void pop(Running frame) {
        running.top = frame.below;
        frame.release();
    }

    LuaValue[] runNative(NativeFunction function, LuaValue[] arguments) {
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
        pop(frame);
        deliver(results);
    }

    /// Passes results to the calling frame, or to the resumer if the coroutine has finished.
    private void deliver(LuaValue[] results) {
        LuaValue[] passed = results;
        while (true) {
            switch (running.top) {
                case Running frame -> {
                    frame.receive(passed);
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
                    pop(frame);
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
