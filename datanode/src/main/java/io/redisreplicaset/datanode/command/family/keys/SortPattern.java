package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A BY or GET pattern of SORT. `weight_*` reads the string key named by replacing `*` with the element,
/// `object_*->price` reads a hash field, and `#` is the element itself.
final class SortPattern {
    private static final int ARROW_LENGTH = 2;
    private static final String HASH = Encoding.HASH.type();

    private final boolean isElement;
    private final boolean hasStar;
    private final byte[] prefix;
    private final byte[] suffix;
    private final byte @Nullable [] field;

    private SortPattern(boolean isElement, boolean hasStar, byte[] prefix, byte[] suffix, byte @Nullable [] field) {
        this.isElement = isElement;
        this.hasStar = hasStar;
        this.prefix = prefix;
        this.suffix = suffix;
        this.field = field;
    }

    static SortPattern of(byte[] pattern) {
        int star = indexOf('*', pattern, 0);
        if (star < 0) {
            return new SortPattern(pattern.length == 1 && pattern[0] == '#', false, pattern, pattern, null);
        }
        int arrow = arrow(pattern, star + 1);
        boolean hasField = arrow >= 0 && arrow + ARROW_LENGTH < pattern.length;
        return new SortPattern(
                false,
                true,
                Arrays.copyOf(pattern, star),
                Arrays.copyOfRange(pattern, star + 1, hasField ? arrow : pattern.length),
                hasField ? Arrays.copyOfRange(pattern, arrow + ARROW_LENGTH, pattern.length) : null);
    }

    private static int indexOf(char wanted, byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private static int arrow(byte[] pattern, int from) {
        int dash = indexOf('-', pattern, from);
        while (dash >= 0 && (dash + 1 == pattern.length || pattern[dash + 1] != '>')) {
            dash = indexOf('-', pattern, dash + 1);
        }
        return dash;
    }

    /// Whether the pattern contains `*`, and so names a different key for each element.
    boolean hasStar() {
        return hasStar;
    }

    /// Whether all keys that the pattern names are in this hash slot. That takes a whole hash tag before the `*`.
    boolean staysInSlot(int slot) {
        int open = indexOf('{', prefix, 0);
        boolean hasTag = open >= 0 && indexOf('}', prefix, open) > open + 1;
        return isElement || ((hasTag || !hasStar) && HashSlot.of(prefix) == slot);
    }

    /// Resolves the pattern for an element; null if the key or field is missing or has the wrong type.
    byte @Nullable [] lookUp(Invocation in, byte[] element) {
        if (isElement) {
            return element;
        }
        if (!hasStar) {
            return null;
        }
        byte[] name = Arrays.copyOf(prefix, prefix.length + element.length + suffix.length);
        System.arraycopy(element, 0, name, prefix.length, element.length);
        System.arraycopy(suffix, 0, name, prefix.length + element.length, suffix.length);
        StoredKey key = in.lookupByName(name);
        if (key == null) {
            return null;
        }
        if (field == null) {
            return key.isCollection() ? null : key.string().bytes();
        }
        HashValue hash = key.encoding().type().equals(HASH) ? in.hash(key) : null;
        return hash == null ? null : hash.get(field);
    }
}
