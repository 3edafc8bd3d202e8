package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.Nullable;

/// A Lua function implemented in Java.
public final class NativeFunction extends LuaFunction {
    /// The Java implementation of the function.
    @FunctionalInterface
    public interface Body {
        /// Runs the function and returns its results, which must not be modified afterwards.
        LuaValue[] run(Call call);
    }

    /// Control-flow functions, which the VM implements itself because they change the call stack.
    enum Intrinsic {
        /// `pcall`. For compatibility it returns the `err` text of a Redis error instead of the error table.
        GUARD,
        /// Lua's `xpcall`, which calls a function and passes any error to a handler.
        GUARD_WITH_HANDLER,
        /// `coroutine.resume`
        RESUME,
        /// A function returned by `coroutine.wrap`.
        RESUME_WRAPPED,
        /// `coroutine.yield`
        YIELD
    }

    private static final Body INTRINSIC_BODY = call -> {
        throw new IllegalStateException("an intrinsic must be run by the VM");
    };

    final Body body;
    final @Nullable Intrinsic intrinsic;
    final @Nullable LuaCoroutine wrapped;

    public NativeFunction(Body body) {
        this(body, null, null);
    }

    private NativeFunction(Body body, @Nullable Intrinsic intrinsic, @Nullable LuaCoroutine wrapped) {
        this.body = body;
        this.intrinsic = intrinsic;
        this.wrapped = wrapped;
    }

    public static NativeFunction guard() {
        return new NativeFunction(INTRINSIC_BODY, Intrinsic.GUARD, null);
    }

    public static NativeFunction guardWithHandler() {
        return new NativeFunction(INTRINSIC_BODY, Intrinsic.GUARD_WITH_HANDLER, null);
    }

    public static NativeFunction resume() {
        return new NativeFunction(INTRINSIC_BODY, Intrinsic.RESUME, null);
    }

    /// Creates the result of `coroutine.wrap`: a function that resumes the coroutine and propagates its errors.
    public static NativeFunction resume(LuaCoroutine coroutine) {
        return new NativeFunction(INTRINSIC_BODY, Intrinsic.RESUME_WRAPPED, coroutine);
    }

    public static NativeFunction suspend() {
        return new NativeFunction(INTRINSIC_BODY, Intrinsic.YIELD, null);
    }
}
