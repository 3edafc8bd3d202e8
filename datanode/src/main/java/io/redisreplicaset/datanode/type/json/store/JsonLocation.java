package io.redisreplicaset.datanode.type.json.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The chain of member names and array indexes that leads from a document's root to one value. It is immutable, shares
/// its steps with its parent, and stays meaningful when the document changes.
public final class JsonLocation implements Comparable<JsonLocation> {
    public static final JsonLocation ROOT = new JsonLocation(null, null, 0);

    private final @Nullable JsonLocation parent;
    private final byte @Nullable [] name;
    private final int index;
    private final int depth;

    private JsonLocation(@Nullable JsonLocation parent, byte @Nullable [] name, int index) {
        this.parent = parent;
        this.name = name;
        this.index = index;
        this.depth = parent == null ? 0 : parent.depth + 1;
    }

    /// @param name in UTF-8; it is not copied
    public JsonLocation member(byte[] name) {
        return new JsonLocation(this, name, 0);
    }

    /// @param index counts from 0
    public JsonLocation element(int index) {
        return new JsonLocation(this, null, index);
    }

    public boolean isRoot() {
        return parent == null;
    }

    public JsonLocation parent() {
        return Objects.requireNonNull(parent, "the root has no parent");
    }

    /// The number of steps, which is also the number of containers around the value.
    public int depth() {
        return depth;
    }

    /// The name in the last step; null if that step is an index.
    public byte @Nullable [] name() {
        return name;
    }

    public int index() {
        return index;
    }

    /// Returns the locations on the way here, without the root.
    public JsonLocation[] steps() {
        JsonLocation[] steps = new JsonLocation[depth];
        for (JsonLocation step = this; step.parent != null; step = step.parent) {
            steps[step.depth - 1] = step;
        }
        return steps;
    }

    /// Counts the leading steps that two results of [#steps] have in common.
    public static int sharedSteps(JsonLocation[] first, JsonLocation[] second) {
        int count = 0;
        while (count < Math.min(first.length, second.length)
                && first[count].index == second[count].index
                && Arrays.equals(first[count].name, second[count].name)) {
            count++;
        }
        return count;
    }

    /// An arbitrary order. With it, a hash map stays fast when a client chooses names whose hash codes collide.
    @Override
    public int compareTo(JsonLocation other) {
        if (parent == null || other.parent == null) {
            return Integer.compare(depth, other.depth);
        }
        int order = index == other.index ? Arrays.compare(name, other.name) : Integer.compare(index, other.index);
        return order == 0 ? parent.compareTo(other.parent) : order;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonLocation that
                && index == that.index
                && Arrays.equals(name, that.name)
                && Objects.equals(parent, that.parent);
    }

    @Override
    public int hashCode() {
        // With a small multiplier, the cells of a matrix would collide.
        return Objects.hashCode(parent) * 0x9E3779B1 + Arrays.hashCode(name) + index + 1;
    }

    @Override
    public String toString() {
        if (parent == null) {
            return "$";
        }
        return parent + (name == null ? "[" + index + "]" : "." + new String(name, StandardCharsets.UTF_8));
    }
}
