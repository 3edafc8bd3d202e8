package io.redisreplicaset.datanode.value;

/// A value of an [ExtendedType]. The first byte of its root allocation is the type's code.
///
/// [#size] may count any parts that the type chooses. It is at least 1, because an empty value still keeps its key.
/// [#bytes] must not walk the value. It is exact, or within 10 % if the value [is large][#isLarge].
public abstract non-sealed class ExtendedValue extends CollectionValue {
    protected ExtendedValue(ValueParts parts, int root, Holder holder) {
        super(parts, Encoding.EXTENDED, root, holder);
    }

    public abstract ExtendedType type();

    protected final ValueParts parts() {
        return parts;
    }

    /// Updates the key after the root allocation has moved.
    protected final void moveRoot(int root) {
        updateRoot(Encoding.EXTENDED, root);
    }
}
