package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Optional;

/// Calls a libc function with up to six integer or pointer arguments and an integer or pointer result.
///
/// All functions share one signature of six longs, because linking each further signature would block clients for about
/// 20 ms. Extra arguments are harmless: x86-64 and ARM pass them in registers, which the function ignores.
@SuppressWarnings("restricted") // the node's launcher and its tests allow native access
public final class CFunction {
    private static final int REGISTERS = 6;
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"));

    /// The buffer that receives errno. Each thread reuses its own to avoid `malloc`, which can block for 56 ms
    /// while the JVM trims the C heap.
    private static final ThreadLocal<MemorySegment> STATE =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(CALL_STATE));

    /// The return value and `errno` of a libc call.
    ///
    /// @param errno meaningful only if the call failed
    public record Result(long asLong, int errno) {
        /// The result of a function that returns an `int`; the upper 32 bits are undefined.
        public int asInt() {
            return (int) asLong;
        }
    }

    private final MemorySegment address;

    public CFunction(String name) {
        this.address = Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    /// Looks up a function that not every libc has.
    public static Optional<CFunction> find(String name) {
        return Linker.nativeLinker().defaultLookup().find(name).map(_ -> new CFunction(name));
    }

    /// The function as a C function pointer.
    long address() {
        return address.address();
    }

    public Result call(long... arguments) {
        long[] six = Arrays.copyOf(arguments, REGISTERS);
        MemorySegment state = STATE.get();
        try {
            long result = (long) CALL.invokeExact(address, state, six[0], six[1], six[2], six[3], six[4], six[5]);
            return new Result(result, state.get(JAVA_INT, ERRNO));
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
