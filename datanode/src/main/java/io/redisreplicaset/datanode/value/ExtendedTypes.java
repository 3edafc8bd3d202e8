package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/// The [ExtendedType]s that `META-INF/services` lists.
public final class ExtendedTypes {
    private static final List<ExtendedType> ALL =
            ServiceLoader.load(ExtendedType.class, ExtendedType.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .sorted(Comparator.comparingInt(ExtendedType::code))
                    .toList();

    private static final @Nullable ExtendedType[] BY_CODE = new @Nullable ExtendedType[Byte.MAX_VALUE + 1];

    static {
        for (ExtendedType type : ALL) {
            if (BY_CODE[type.code()] != null) {
                throw new IllegalStateException("two data types have the code " + type.code());
            }
            BY_CODE[type.code()] = type;
        }
    }

    private ExtendedTypes() {}

    /// All types, in the order of their codes.
    public static List<ExtendedType> all() {
        return ALL;
    }

    public static ExtendedType ofCode(int code) {
        ExtendedType type = code < 0 || code >= BY_CODE.length ? null : BY_CODE[code];
        if (type == null) {
            throw new IllegalStateException("no data type has the code " + code);
        }
        return type;
    }

    /// The type of the value whose root allocation is `root`.
    public static ExtendedType ofValue(DataReader data, int root) {
        return ofCode(data.getByte(data.at(root)));
    }

    /// The type with this [name][ExtendedType#name]; null if this server lacks it.
    public static @Nullable ExtendedType named(String name) {
        for (ExtendedType type : ALL) {
            if (type.name().equals(name)) {
                return type;
            }
        }
        return null;
    }
}
