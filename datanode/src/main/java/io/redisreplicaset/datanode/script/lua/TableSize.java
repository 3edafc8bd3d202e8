package io.redisreplicaset.datanode.script.lua;

/// How a growing [LuaTable] is divided. As in Lua 5.1, the array part gets the largest power-of-two size that is
/// more than half full.
///
/// @param hashLength the number of entries that remain for the hash part
record TableSize(int arrayLength, int hashLength) {
    static final int MAX_ARRAY_BITS = 26;

    /// The size for a table's present entries and one more key.
    static TableSize toFit(LuaValue[] array, LuaValue[] keys, LuaValue[] values, LuaValue newKey) {
        int total = 1;
        boolean hasNumbers = array.length > 0 || newKey instanceof LuaNumber;
        for (int i = 0; i < keys.length; i++) {
            if (!values[i].isNil()) {
                total++;
                hasNumbers |= keys[i] instanceof LuaNumber;
            }
        }
        if (!hasNumbers) {
            return new TableSize(0, total);
        }
        // An index above twice the number of entries cannot be in the array part.
        int[] counts = new int[Math.min(sizeClass(array.length + keys.length + 1) + 1, MAX_ARRAY_BITS) + 1];
        for (int i = 0; i < array.length; i++) {
            if (!array[i].isNil()) {
                total++;
                counts[sizeClass(i + 1)]++;
            }
        }
        for (int i = 0; i < keys.length; i++) {
            if (!values[i].isNil()) {
                count(keys[i], counts);
            }
        }
        count(newKey, counts);
        return divide(total, counts);
    }

    private static void count(LuaValue key, int[] counts) {
        if (key instanceof LuaNumber number) {
            int index = (int) number.value();
            if (index == number.value() && index > 0 && sizeClass(index) < counts.length) {
                counts[sizeClass(index)]++;
            }
        }
    }

    /// @param counts the number of integer keys in each [size class][#sizeClass]
    private static TableSize divide(int total, int[] counts) {
        int arrayLength = 0;
        int inArray = 0;
        int below = 0;
        for (int bits = 0; bits < counts.length; bits++) {
            below += counts[bits];
            if (counts[bits] > 0 && below > (1 << bits) / 2) {
                arrayLength = 1 << bits;
                inArray = below;
            }
        }
        return new TableSize(arrayLength, total - inArray);
    }

    /// Returns ceil(log2(index)).
    static int sizeClass(int index) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(index - 1);
    }
}
