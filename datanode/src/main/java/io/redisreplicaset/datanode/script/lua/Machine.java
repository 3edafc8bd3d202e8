package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Entry;
import io.redisreplicaset.datanode.script.lua.Frame.Guard;
import io.redisreplicaset.datanode.script.lua.Frame.Running;
import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs functions of scripts. One thread at a time.
///
/// Calls between functions of Lua are frames on the heap: neither recursion nor coroutines need the stack of the
/// thread. Only where a native function or a metatable calls Lua does the machine call itself, as Lua's own does, and
/// as often at most.
///
/// ```
///   running -> top: Running (a function of Lua)
///                   Guard   (pcall: errors end here)
///                   Entry   (a native function waits for results)
///                   ...
/// ```
public final class Machine {
    /// Frames of one coroutine.
    private static final int MOST_CALLS = 20_000;

    /// Calls of the machine by itself.
    private static final int MOST_NESTED = 198;

    private static final int FRAME_BYTES = 96;
    private static final int REFERENCE_BYTES = 4;

    /// What a native function may make without asking the meter itself: a short string, an iterator, a coroutine.
    private static final int RESULT_BYTES = 64;

    private final Meter meter;
    private final LuaTable globals;
    private final Operators operators = new Operators(this);
    private final Processor processor;
    private @Nullable LuaTable textMetatable;
    private LuaCoroutine running = LuaCoroutine.first();
    private int nested;

    public Machine(Meter meter) {
        this.meter = meter;
        this.globals = new LuaTable(meter);
        this.processor = new Processor(this, operators, globals);
    }

    public Meter meter() {
        return meter;
    }

    public LuaTable globals() {
        return globals;
    }

    /// What strings have as their metatable; null for none.
    @Nullable
    LuaTable textMetatable() {
        return textMetatable;
    }

    public void textMetatable(LuaTable value) {
        textMetatable = value;
    }

    /// The metatable of a value; null where it has none.
    public @Nullable LuaTable metatable(LuaValue value) {
        return switch (value) {
            case LuaTable table -> table.metatable();
            case LuaString _ -> textMetatable;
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

    /// Whether no coroutine runs, but the script itself.
    public boolean isInScriptItself() {
        return running.resumer == null;
    }

    // ------------------------------------------------------------------ calls from outside

    /// Runs a script from its beginning.
    ///
    /// @throws LuaError it failed
    public LuaValue[] run(Prototype script) {
        return call(new Closure(script));
    }

    /// Forgets what is left of a script that was ended in the middle.
    public void forget() {
        running = LuaCoroutine.first();
        nested = 0;
    }

    /// The line that runs; 0 where none does.
    public int line() {
        Frame frame = running.top;
        while (frame != null && !(frame instanceof Running)) {
            frame = frame.below;
        }
        return frame instanceof Running function ? function.line() : 0;
    }

    /// Calls a function, and waits for its results.
    ///
    /// @throws LuaError it failed
    public LuaValue[] call(LuaValue function, LuaValue... arguments) {
        nest();
        try {
            if (function instanceof NativeFunction known && known.steering == null) {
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

    /// The machine calls itself, until `nested` is counted down again.
    private void nest() {
        if (nested >= MOST_NESTED) {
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

    // ------------------------------------------------------------------ calls and results

    @Nullable
    Frame top() {
        return running.top;
    }

    /// Begins a call. A function of Lua is the top frame then; the results of any other are already delivered.
    void begin(LuaValue function, LuaValue[] arguments) {
        meter.step();
        switch (function) {
            case Closure closure -> enter(closure, arguments);
            case NativeFunction known when known.steering == null -> deliver(runNative(known, arguments));
            case NativeFunction known -> {
                nest();
                try {
                    steer(known, arguments);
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

    private void enter(Closure closure, LuaValue[] arguments) {
        Frame below = running.top;
        if (below != null && below.depth >= MOST_CALLS) {
            throw new LuaError("stack overflow");
        }
        int references = closure.prototype.registers() + arguments.length;
        meter.take(FRAME_BYTES + (long) references * REFERENCE_BYTES);
        running.top = new Running(below, closure, arguments);
    }

    /// Ends the running function, and calls another one in its place.
    void replace(Running frame, Closure closure, LuaValue[] arguments) {
        meter.step();
        frame.endVariables(0);
        running.top = frame.below;
        enter(closure, arguments);
    }

    private LuaValue[] runNative(NativeFunction function, LuaValue[] arguments) {
        try {
            meter.take(RESULT_BYTES);
            return function.body.run(new Call(this, arguments));
        } catch (LuaError error) {
            // No line of the script is to blame, unless the function said so.
            error.place("", meter);
            throw error;
        }
    }

    /// The running function is over.
    void finish(Running frame, LuaValue[] results) {
        frame.endVariables(0);
        running.top = frame.below;
        deliver(results);
    }

    /// Hands results to whoever waits for them.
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

    // ------------------------------------------------------------------ errors

    /// Ends calls until one is found that catches the error.
    ///
    /// @throws LuaError none of them does, up to the native function that waits
    private void unwind(LuaError error) {
        error.place(place(0), meter);
        while (true) {
            switch (running.top) {
                case Running frame -> {
                    error.happenedAt(frame.prototype.chunk(), frame.line());
                    frame.endVariables(0);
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
                    error.placeAgain(place(0), meter);
                }
            }
        }
    }

    private LuaValue[] caught(Guard guard, LuaError error) {
        LuaValue handler = guard.handler;
        if (handler == null) {
            // Redis's own errors are tables; scripts have always been given the text.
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

    /// `script:line: ` of a function of Lua, as it stands before a message; empty where another function is there.
    ///
    /// @param level 0 for the one that runs; each more is one of its callers
    public String place(int level) {
        Frame frame = running.top;
        for (int i = 1; i < level && frame != null; i++) {
            frame = frame.below;
        }
        return frame instanceof Running function
                ? Prototype.shown(function.prototype.chunk()) + ":" + function.line() + ": "
                : "";
    }

    /// How the script calls the native function that runs; null where no script has called it.
    @Nullable
    Subject called() {
        return operand(0);
    }

    /// The name of an operand of the present instruction.
    @Nullable
    Subject operand(int operand) {
        return running.top instanceof Running frame ? frame.prototype.subject(frame.at, operand) : null;
    }

    // ------------------------------------------------------------------ what steers the machine

    private void steer(NativeFunction function, LuaValue[] arguments) {
        Call call = new Call(this, arguments);
        switch (Objects.requireNonNull(function.steering)) {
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
        if (running.depth >= MOST_NESTED) {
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
            error.place("", meter);
            throw error;
        }
        deliver(leaveCoroutine(results));
    }

    /// The running coroutine stops or is over.
    ///
    /// @return what the function gets that resumed it
    private LuaValue[] leaveCoroutine(LuaValue[] results) {
        LuaCoroutine left = running;
        running = Objects.requireNonNull(left.resumer);
        left.resumer = null;
        return left.isWrapped ? results : with(LuaBoolean.TRUE, results);
    }
}
