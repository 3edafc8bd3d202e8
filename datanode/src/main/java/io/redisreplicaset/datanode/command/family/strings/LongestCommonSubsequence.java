package io.redisreplicaset.datanode.command.family.strings;

import java.util.BitSet;

/// Computes the longest common subsequence (LCS) of two byte strings.
///
/// The usual algorithm fills a table with the LCS length for each pair of prefixes. This class keeps only one row, plus
/// one bit per cell for backtracking: which string to shorten. That takes 1/32 of the full table's memory.
final class LongestCommonSubsequence {
    private final byte[] first;
    private final byte[] second;
    private final boolean isFirstInRow;
    private final BitSet shortensFirst;
    private final int length;

    /// Receives each matching substring of the longest common subsequence, from last to first.
    @FunctionalInterface
    interface MatchVisitor {
        void onMatch(int inFirst, int inSecond, int length);
    }

    LongestCommonSubsequence(byte[] first, byte[] second) {
        this.first = first;
        this.second = second;
        // Only one row of the LCS table is kept, so index it by the shorter string to save memory.
        this.isFirstInRow = first.length < second.length;
        this.shortensFirst = new BitSet(first.length * second.length);
        this.length = isFirstInRow ? fill(second, first) : fill(first, second);
    }

    int length() {
        return length;
    }

    private int fill(byte[] down, byte[] along) {
        int[] row = new int[along.length + 1];
        for (int i = 0; i < down.length; i++) {
            int diagonal = 0;
            for (int j = 0; j < along.length; j++) {
                int withoutDown = row[j + 1];
                int withoutAlong = row[j];
                if (down[i] == along[j]) {
                    row[j + 1] = diagonal + 1;
                } else {
                    row[j + 1] = Math.max(withoutDown, withoutAlong);
                    if (isFirstInRow ? withoutAlong > withoutDown : withoutDown > withoutAlong) {
                        shortensFirst.set(i * along.length + j);
                    }
                }
                diagonal = withoutDown;
            }
        }
        return row[along.length];
    }

    private boolean shortensFirst(int inFirst, int inSecond) {
        return shortensFirst.get(isFirstInRow ? inSecond * first.length + inFirst : inFirst * second.length + inSecond);
    }

    /// The bytes of the longest common subsequence.
    byte[] bytes() {
        byte[] bytes = new byte[length];
        int[] left = {length};
        forEachMatch((inFirst, _, count) -> {
            left[0] -= count;
            System.arraycopy(first, inFirst, bytes, left[0], count);
        });
        return bytes;
    }

    void forEachMatch(MatchVisitor visitor) {
        int i = first.length - 1;
        int j = second.length - 1;
        while (i >= 0 && j >= 0) {
            int count = 0;
            while (i >= 0 && j >= 0 && first[i] == second[j]) {
                i--;
                j--;
                count++;
            }
            if (count > 0) {
                visitor.onMatch(i + 1, j + 1, count);
            } else if (shortensFirst(i, j)) {
                i--;
            } else {
                j--;
            }
        }
    }
}
