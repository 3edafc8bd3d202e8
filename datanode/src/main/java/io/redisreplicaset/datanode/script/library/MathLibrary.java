package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/// The Lua `math` library.
final class MathLibrary {
    private static final double LARGEST_DRAWN = Integer.MAX_VALUE;

    /// The state of C's `lrand48`, which Redis uses: the same seed gives the same numbers.
    private long random = seeded(0);

    private MathLibrary() {}

    static void install(LuaVm machine) {
        MathLibrary own = new MathLibrary();
        Library library = Library.named(machine, "math");
        library.add("pi", Math.PI)
                .add("huge", Double.POSITIVE_INFINITY)
                .add("atan2", call -> of(call, Math::atan2))
                .add("fmod", call -> of(call, (a, b) -> a % b))
                .add("mod", call -> of(call, (a, b) -> a % b))
                .add("pow", call -> of(call, LuaNumber::power))
                .add("frexp", MathLibrary::split)
                .add("ldexp", call -> of(call, (a, b) -> a * Math.pow(2, (int) LuaNumber.asLong(b))))
                .add("modf", MathLibrary::splitFraction)
                .add("max", call -> extreme(call, 1))
                .add("min", call -> extreme(call, -1))
                .add("random", own::random)
                .add("randomseed", own::seed);
        addFunctions(library);
    }

    private static void addFunctions(Library library) {
        add(library, "abs", Math::abs);
        add(library, "acos", Math::acos);
        add(library, "asin", Math::asin);
        add(library, "atan", Math::atan);
        add(library, "ceil", Math::ceil);
        add(library, "cos", Math::cos);
        add(library, "cosh", Math::cosh);
        add(library, "deg", number -> number / (Math.PI / 180));
        add(library, "exp", Math::exp);
        add(library, "floor", Math::floor);
        add(library, "log", Math::log);
        add(library, "log10", Math::log10);
        add(library, "rad", number -> number * (Math.PI / 180));
        add(library, "sin", Math::sin);
        add(library, "sinh", Math::sinh);
        add(library, "sqrt", Math::sqrt);
        add(library, "tan", Math::tan);
        add(library, "tanh", Math::tanh);
    }

    private static void add(Library library, String name, DoubleUnaryOperator function) {
        library.add(name, call -> Call.result(function.applyAsDouble(call.number(1))));
    }

    /// Calls a math function with two arguments. The second is validated first, as in C Lua, so the error message
    /// is the same when both are invalid.
    private static LuaValue[] of(Call call, DoubleBinaryOperator function) {
        double second = call.number(2);
        return Call.result(function.applyAsDouble(call.number(1), second));
    }

    private static LuaValue[] extreme(Call call, int sign) {
        double extreme = call.number(1);
        for (int i = 2; i <= call.count(); i++) {
            double number = call.number(i);
            if (number * sign > extreme * sign) {
                extreme = number;
            }
        }
        return Call.result(extreme);
    }

    /// Implements `math.frexp`: returns a mantissa with a magnitude between 0.5 and 1, and the base-2 exponent.
    private static LuaValue[] split(Call call) {
        double number = call.number(1);
        if (number == 0 || Double.isNaN(number) || Double.isInfinite(number)) {
            return Call.results(LuaNumber.of(number), LuaNumber.of(0));
        }
        int exponent = Math.getExponent(number) + 1;
        if (exponent <= Double.MIN_EXPONENT) {
            exponent = Math.getExponent(number * 0x1p64) + 1 - 64;
        }
        double mantissa = Math.scalb(number, -exponent);
        return Call.results(LuaNumber.of(mantissa), LuaNumber.of(exponent));
    }

    private static LuaValue[] splitFraction(Call call) {
        double number = call.number(1);
        double whole = number < 0 ? Math.ceil(number) : Math.floor(number);
        double rest = Double.isInfinite(number) ? 0 : number - whole;
        return Call.results(LuaNumber.of(whole), LuaNumber.of(rest));
    }

    // ---- Generating random numbers: math.random and math.randomseed

    private static long seeded(int seed) {
        return ((long) seed << 16 & 0xFFFFFFFFFFFFL) + 0x330E;
    }

    private LuaValue[] seed(Call call) {
        random = seeded((int) call.integer(1));
        return Call.nothing();
    }

    private double draw() {
        random = (random * 0x5DEECE66DL + 0xB) & 0xFFFFFFFFFFFFL;
        return (random >>> 17) % Integer.MAX_VALUE / LARGEST_DRAWN;
    }

    private LuaValue[] random(Call call) {
        double drawn = draw();
        return switch (call.count()) {
            case 0 -> Call.result(drawn);
            case 1 -> {
                int max = (int) call.integer(1);
                if (max < 1) {
                    throw call.badArgument(1, "interval is empty");
                }
                yield Call.result(Math.floor(drawn * max) + 1);
            }
            case 2 -> {
                int min = (int) call.integer(1);
                int max = (int) call.integer(2);
                if (min > max) {
                    throw call.badArgument(2, "interval is empty");
                }
                yield Call.result(Math.floor(drawn * ((double) max - min + 1)) + min);
            }
            default -> throw call.error("wrong number of arguments");
        };
    }
}
