package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.Nullable;

/// A Lua table: an array part for the keys 1 to n, and a hash part for the rest.
///
/// The layout matches Lua 5.1's: collision chains within one array, with free slots taken from its end. So `pairs` has
/// the same order, and `#` gives the same result for an array with nil gaps. Clients can observe both.
public final class LuaTable extends LuaValue {
    private static final LuaValue[] NOTHING = {};
    private static final int[] NO_LINKS = {};
    private static final int NONE = -1;

    /// The estimated heap size of an array slot: a reference plus a boxed number.
    private static final int ARRAY_ELEMENT_BYTES = 20;

    /// The estimated heap size of a hash slot: key, value and chain link.
    private static final int HASH_ELEMENT_BYTES = 48;

    private static final int EMPTY_TABLE_BYTES = 56;

    private final Meter meter;
    private LuaValue[] array = NOTHING;

    // The hash table. Its length is a power of two, or 0.
    private LuaValue[] keys = NOTHING;
    private LuaValue[] values = NOTHING;
    private int[] links = NO_LINKS;

    /// Free slots are taken from the end of the hash array. The next search starts just below this index.
    private int freeEnd;

    private @Nullable LuaTable metatable;
    private boolean isReadOnly;

    public LuaTable(Meter meter) {
        this.meter = meter;
        meter.charge(EMPTY_TABLE_BYTES);
    }

    LuaTable(Meter meter, int arrayLength, int hashLength) {
        this(meter);
        if (arrayLength + hashLength > 0) {
            resize(arrayLength, hashLength);
        }
    }

    /// Creates a table for the non-nil elements 1 to `length`, with the layout that appending them would produce.
    public static LuaTable forList(Meter meter, int length) {
        LuaTable table = new LuaTable(meter);
        if (length > 0) {
            int slots = 1 << Math.min(TableSize.sizeClass(length), TableSize.MAX_ARRAY_BITS);
            meter.charge((long) slots * ARRAY_ELEMENT_BYTES);
            table.resizeArray(slots);
        }
        return table;
    }

    @Override
    public String typeName() {
        return "table";
    }

    public @Nullable LuaTable metatable() {
        return metatable;
    }

    public void metatable(@Nullable LuaTable value) {
        requireWritable();
        metatable = value;
    }

    /// Sets whether modifying the table raises an error.
    public void readOnly(boolean enabled) {
        isReadOnly = enabled;
    }

    private void requireWritable() {
        if (isReadOnly) {
            throw new LuaError("Attempt to modify a readonly table");
        }
    }

    boolean isReadOnly() {
        return isReadOnly;
    }

    // ---- Looking up keys and the table's length

    /// If false, all keys are positive integers.
    public boolean hasHashPart() {
        return keys.length > 0;
    }

    public LuaValue get(LuaValue key) {
        if (key instanceof LuaNumber number) {
            double value = number.value();
            int index = (int) value;
            if (index == value && index > 0 && index <= array.length) {
                return array[index - 1];
            }
        }
        int slot = find(key);
        return slot == NONE ? LuaNil.NIL : values[slot];
    }

    public LuaValue get(int index) {
        return index > 0 && index <= array.length ? array[index - 1] : get(LuaNumber.of(index));
    }

    public LuaValue get(String latinKey) {
        return get(LuaString.of(latinKey));
    }

    private int find(LuaValue key) {
        if (keys.length == 0) {
            return NONE;
        }
        if (key instanceof LuaString text) {
            return find(text);
        }
        int slot = mainSlot(key);
        while (slot != NONE && !LuaValue.areEqual(keys[slot], key)) {
            slot = links[slot];
        }
        return slot;
    }

    private int find(LuaString key) {
        int hash = key.hashCode();
        int slot = hash & (keys.length - 1);
        while (slot != NONE
                && !(keys[slot] instanceof LuaString other && other.hashCode() == hash && other.equals(key))) {
            slot = links[slot];
        }
        return slot;
    }

    private int mainSlot(LuaValue key) {
        int mask = keys.length - 1;
        return key instanceof LuaString text ? text.hashCode() & mask : mainSlotOfNonString(key, mask);
    }

    private static int mainSlotOfNonString(LuaValue key, int mask) {
        return switch (key) {
            case LuaBoolean truth -> (truth.isTrue() ? 1 : 0) & mask;
            case LuaNumber number -> {
                long bits = number.value() == 0 ? 0 : Double.doubleToRawLongBits(number.value());
                yield Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), mask | 1);
            }
            default -> Integer.remainderUnsigned(System.identityHashCode(key), mask | 1);
        };
    }

    /// Implements the `#` operator. If the array has nil gaps, returns the index before any one of them.
    public int length() {
        int full = array.length;
        if (full > 0 && array[full - 1].isNil()) {
            return border(0, full);
        }
        if (keys.length == 0) {
            return full;
        }
        int last = full;
        int next = full + 1;
        while (!get(next).isNil()) {
            last = next;
            if (next > Integer.MAX_VALUE / 2) {
                return last;
            }
            next *= 2;
        }
        return border(last, next);
    }

    /// Binary-searches for an index that is followed by nil.
    ///
    /// @param full 0, or an index with a value
    /// @param empty a higher index whose value is nil
    private int border(int full, int empty) {
        int from = full;
        int to = empty;
        while (to - from > 1) {
            int middle = (from + to) >>> 1;
            if (get(middle).isNil()) {
                to = middle;
            } else {
                from = middle;
            }
        }
        return from;
    }

    // ---- Iterating over the table's entries

    /// Returns the slot at which iteration continues after `key`, or 0 if the key is nil.
    ///
    /// @throws LuaError if the key is not in the table
    int slotAfter(LuaValue key) {
        if (key.isNil()) {
            return 0;
        }
        if (key instanceof LuaNumber number) {
            int index = (int) number.value();
            if (index == number.value() && index > 0 && index <= array.length) {
                return index;
            }
        }
        int slot = find(key);
        if (slot == NONE) {
            throw new LuaError("invalid key to 'next'");
        }
        return array.length + slot + 1;
    }

    /// Returns the first occupied slot at or after `from`, or -1.
    public int occupied(int from) {
        for (int slot = from; slot < array.length; slot++) {
            if (!array[slot].isNil()) {
                return slot;
            }
        }
        for (int slot = Math.max(from, array.length); slot < array.length + keys.length; slot++) {
            if (!values[slot - array.length].isNil()) {
                return slot;
            }
        }
        return NONE;
    }

    public LuaValue keyAt(int slot) {
        return slot < array.length ? LuaNumber.of(slot + 1) : keys[slot - array.length];
    }

    public LuaValue valueAt(int slot) {
        return slot < array.length ? array[slot] : values[slot - array.length];
    }

    /// Implements `next`: returns the key and value after `key`, or `nil` after the last entry.
    public LuaValue[] next(LuaValue key) {
        int slot = occupied(slotAfter(key));
        return slot == NONE ? new LuaValue[] {LuaNil.NIL} : new LuaValue[] {keyAt(slot), valueAt(slot)};
    }

    // ---- Setting and inserting keys

    /// Sets an entry without invoking metamethods.
    ///
    /// @throws LuaError if the table is read-only or the key is nil or NaN
    public void set(LuaValue key, LuaValue value) {
        requireWritable();
        put(key, value);
    }

    public void set(int index, LuaValue value) {
        if (index > 0 && index <= array.length && !isReadOnly) {
            array[index - 1] = value;
        } else {
            set(LuaNumber.of(index), value);
        }
    }

    public void set(String latinKey, LuaValue value) {
        set(LuaString.of(latinKey), value);
    }

    private void put(LuaValue key, LuaValue value) {
        if (putInArray(key, value)) {
            return;
        }
        // Reject a nil key before the hash lookup, where it would match an empty slot.
        if (key.isNil()) {
            throw new LuaError("table index is nil");
        }
        int slot = find(key);
        if (slot != NONE) {
            values[slot] = value;
            return;
        }
        if (key instanceof LuaNumber number && Double.isNaN(number.value())) {
            throw new LuaError("table index is NaN");
        }
        if (!addToHash(key, value)) {
            grow(key);
            addAfterResize(key, value);
        }
    }

    /// Adds a new key for which there is space. Unlike [#put], this cannot lead back to [#grow], a recursion that
    /// is expensive to JIT-compile.
    private void addAfterResize(LuaValue key, LuaValue value) {
        if (!putInArray(key, value) && !addToHash(key, value)) {
            throw new IllegalStateException("a resized table has no free slot");
        }
    }

    /// @return false if the key is not an index of the array part
    private boolean putInArray(LuaValue key, LuaValue value) {
        if (key instanceof LuaNumber number) {
            int index = (int) number.value();
            if (index == number.value() && index > 0 && index <= array.length) {
                array[index - 1] = value;
                return true;
            }
        }
        return false;
    }

    /// @return false if the hash part is full
    private boolean addToHash(LuaValue key, LuaValue value) {
        if (keys.length == 0) {
            return false;
        }
        int slot = mainSlot(key);
        if (!values[slot].isNil()) {
            int free = freeSlot();
            if (free == NONE) {
                return false;
            }
            int chainHead = mainSlot(keys[slot]);
            if (chainHead == slot) {
                links[free] = links[slot];
                links[slot] = free;
                slot = free;
            } else {
                moveAway(chainHead, slot, free);
            }
        }
        keys[slot] = key;
        values[slot] = value;
        return true;
    }

    /// Moves the entry in `slot` to the slot `free`. The entry was there only because of a collision, and a new key
    /// now hashes to `slot`.
    private void moveAway(int chain, int slot, int free) {
        int before = chain;
        while (links[before] != slot) {
            before = links[before];
        }
        links[before] = free;
        keys[free] = keys[slot];
        values[free] = values[slot];
        links[free] = links[slot];
        links[slot] = NONE;
    }

    private int freeSlot() {
        while (freeEnd > 0) {
            freeEnd--;
            if (keys[freeEnd].isNil()) {
                return freeEnd;
            }
        }
        return NONE;
    }

    // ---- Resizing the array and hash parts

    /// Rehashes to fit one more key.
    private void grow(LuaValue newKey) {
        TableSize size = TableSize.toFit(array, keys, values, newKey);
        resize(size.arrayLength(), size.hashLength());
    }

    /// Grows the array part to at least `length`.
    void reserveArray(int length) {
        if (length > array.length) {
            resize(length, keys.length);
        }
    }

    private void resize(int arrayLength, int hashLength) {
        int hashSlots = hashLength == 0 ? 0 : 1 << TableSize.sizeClass(hashLength);
        long more = (long) Math.max(0, arrayLength - array.length) * ARRAY_ELEMENT_BYTES
                + (long) Math.max(0, hashSlots - keys.length) * HASH_ELEMENT_BYTES;
        meter.charge(more);
        LuaValue[] oldArray = array;
        LuaValue[] oldKeys = keys;
        LuaValue[] oldValues = values;
        if (arrayLength != array.length) {
            resizeArray(arrayLength);
        }
        makeHash(hashSlots);
        for (int i = arrayLength; i < oldArray.length; i++) {
            if (!oldArray[i].isNil()) {
                addAfterResize(LuaNumber.of(i + 1), oldArray[i]);
            }
        }
        for (int i = oldKeys.length - 1; i >= 0; i--) {
            if (!oldValues[i].isNil()) {
                addAfterResize(oldKeys[i], oldValues[i]);
            }
        }
    }

    private void resizeArray(int length) {
        // Not Arrays.copyOf, which uses reflection until the optimizing compiler has compiled its caller.
        LuaValue[] resized = new LuaValue[length];
        for (int i = 0; i < length; i++) {
            resized[i] = i < array.length ? array[i] : LuaNil.NIL;
        }
        array = resized;
    }

    private void makeHash(int slots) {
        keys = slots == 0 ? NOTHING : new LuaValue[slots];
        values = slots == 0 ? NOTHING : new LuaValue[slots];
        links = slots == 0 ? NO_LINKS : new int[slots];
        for (int i = 0; i < slots; i++) {
            keys[i] = LuaNil.NIL;
            values[i] = LuaNil.NIL;
            links[i] = NONE;
        }
        freeEnd = slots;
    }
}
