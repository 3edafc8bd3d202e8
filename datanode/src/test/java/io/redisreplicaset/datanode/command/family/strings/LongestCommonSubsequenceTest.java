package io.redisreplicaset.datanode.command.family.strings;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LongestCommonSubsequenceTest {
    private static byte[] drawn(Random random, int max) {
        byte[] bytes = new byte[random.nextInt(max)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) ('a' + random.nextInt(4));
        }
        return bytes;
    }

    private static int longest(byte[] first, byte[] second) {
        int[][] table = new int[first.length + 1][second.length + 1];
        for (int i = 1; i <= first.length; i++) {
            for (int j = 1; j <= second.length; j++) {
                table[i][j] = first[i - 1] == second[j - 1]
                        ? table[i - 1][j - 1] + 1
                        : Math.max(table[i - 1][j], table[i][j - 1]);
            }
        }
        return table[first.length][second.length];
    }

    private static boolean isWithin(byte[] sequence, byte[] string) {
        int found = 0;
        for (byte b : string) {
            if (found < sequence.length && sequence[found] == b) {
                found++;
            }
        }
        return found == sequence.length;
    }

    @Test
    void the_result_is_a_common_subsequence_of_maximum_length() {
        Random random = new Random(7);
        for (int i = 0; i < 1000; i++) {
            byte[] first = drawn(random, 30);
            byte[] second = drawn(random, i % 2 == 0 ? 30 : 8);

            LongestCommonSubsequence common = new LongestCommonSubsequence(first, second);

            assertThat(common.length()).isEqualTo(longest(first, second));
            assertThat(common.bytes()).hasSize(common.length());
            assertThat(isWithin(common.bytes(), first) && isWithin(common.bytes(), second))
                    .isTrue();
        }
    }

    @Test
    void matches_are_reported_from_last_to_first() {
        List<String> pieces = new ArrayList<>();
        new LongestCommonSubsequence(Ascii.bytes("ohmytext"), Ascii.bytes("mynewtext"))
                .forEachMatch((inFirst, inSecond, length) -> pieces.add(inFirst + " " + inSecond + " " + length));

        assertThat(pieces).containsExactly("4 5 4", "2 0 2");
    }
}
