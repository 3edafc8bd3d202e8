package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ListpackTest {
    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private Memory memory = Memories.CHECKED.reserve();

    @AfterEach
    void close() {
        memory.close();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static List<String> read(ListpackReader listpack) {
        List<String> elements = new ArrayList<>();
        for (int at = listpack.first(); at != 0; at = listpack.next(at)) {
            elements.add(new String(listpack.bytes(at), StandardCharsets.ISO_8859_1));
        }
        List<String> backwards = new ArrayList<>();
        for (int at = listpack.last(); at != 0; at = listpack.previous(at)) {
            backwards.addFirst(new String(listpack.bytes(at), StandardCharsets.ISO_8859_1));
        }
        assertThat(backwards).isEqualTo(elements);
        assertThat(listpack.size()).isEqualTo(elements.size());
        return elements;
    }

    @Test
    void prepend_fills_the_free_space_at_the_front_and_append_removes_that_space() {
        Listpack prepended = Listpack.createForPrepend(memory, 64);
        prepended.prepend(ascii("b"), 0, 1);
        memory.endCommand();
        prepended.prepend(ascii("a"), 0, 1);
        memory.endCommand();
        assertThat(prepended.gap() + prepended.length()).isEqualTo(64);
        assertThat(read(new ListpackReader(memory, prepended.reference(), prepended.gap())))
                .containsExactly("a", "b");

        prepended.append(ascii("c"));

        assertThat(read(new ListpackReader(memory, prepended.reference()))).containsExactly("a", "b", "c");
    }

    private String randomValue() {
        return switch (random.nextInt(8)) {
            case 0 -> Long.toString(random.nextInt(-200, 200));
            case 1 -> Long.toString(random.nextLong() >> random.nextInt(64));
            case 2 -> "0" + random.nextInt(10);
            case 3 -> "x".repeat(random.nextInt(300));
            case 4 -> random.nextInt(20) == 0 ? "y".repeat(random.nextInt(20_000)) : "";
            default -> "value " + random.nextInt(30);
        };
    }

    /// The expected bytes are the listpack inside redis-server 7.0.15's DUMP payload for the same list.
    @Test
    void the_encoding_matches_redis_byte_for_byte() {
        Listpack listpack = Listpack.create(memory);
        for (String value : List.of("a", "1", "-1", "1000", "-40000", "5000000000", "x".repeat(70))) {
            listpack.append(ascii(value));
        }
        assertThat(HexFormat.of().formatHex(encoded(listpack)))
                .isEqualTo("6a000000" + "0700" + "816102" + "0101" + "dfff02" + "c3e802" + "f2c063ff04"
                        + "f400f2052a0100000009" + "e046" + "78".repeat(70) + "48" + "ff");
        assertThat(read(Listpack.of(memory, encoded(listpack)))).isEqualTo(read(listpack));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "127",
                "128",
                "-1",
                "-4096",
                "4095",
                "4096",
                "-4097",
                "32767",
                "32768",
                "-32768",
                "-32769",
                "8388607",
                "8388608",
                "-8388608",
                "-8388609",
                "2147483647",
                "2147483648",
                "-2147483648",
                "9223372036854775807",
                "-9223372036854775808"
            })
    void integers_use_the_integer_encoding(String number) {
        Listpack listpack = Listpack.create(memory);
        listpack.append(ascii(number));
        assertThat(listpack.isNumber(listpack.first())).isTrue();
        assertThat(listpack.number(listpack.first())).isEqualTo(Long.parseLong(number));
        assertThat(listpack.length()).isLessThan(18);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "-0",
                "00",
                "+1",
                "1 ",
                "1a",
                "9223372036854775808",
                "-9223372036854775809",
                "99999999999999999999"
            })
    void non_canonical_numbers_and_text_stay_strings(String text) {
        Listpack listpack = Listpack.create(memory);
        listpack.append(ascii(text));
        assertThat(listpack.isNumber(listpack.first())).isFalse();
        assertThat(listpack.bytes(listpack.first())).isEqualTo(ascii(text));
    }

    @ParameterizedTest
    @ValueSource(ints = {63, 64, 125, 126, 127, 4095, 4096, 16_376, 16_377, 16_378, 16_379, 2_097_142, 2_097_146})
    void reads_long_elements_in_both_directions(int length) {
        Listpack listpack = Listpack.create(memory);
        List<String> expected = List.of("x", "y".repeat(length), "z");
        expected.forEach(value -> listpack.append(ascii(value)));
        assertThat(read(listpack)).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void matches_a_reference_list_under_random_operations(Memories memories) {
        memory.close();
        memory = memories.reserve();
        Listpack listpack = Listpack.create(memory);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 8_000; i++) {
            if (i % 1_000 == 300) {
                memory.beginSnapshot(1 << 30);
            } else if (i % 1_000 == 600) {
                memory.endSnapshot();
            }
            listpack = new Listpack(memory, listpack.reference()); // reopen the listpack, as each command does
            change(listpack, expected, i / 1_000 % 2 == 0);
            memory.endCommand();
            if (i % 50 == 0) {
                if (memory.beginCompaction(false)) {
                    listpack.compact();
                    memory.endCompaction();
                    memory.endCommand();
                }
                assertThat(read(listpack)).as("seed %s", seed).isEqualTo(expected);
            }
        }
        listpack.free();
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
    }

    private void change(Listpack listpack, List<String> expected, boolean grows) {
        int index = random.nextInt(expected.size() + 1);
        int at = listpack.at(index);
        assertThat(at != 0).isEqualTo(index < expected.size());
        byte[] value = ascii(randomValue());
        String text = new String(value, StandardCharsets.ISO_8859_1);
        if (at == 0 || random.nextInt(100) < (grows ? 60 : 20)) {
            int added = listpack.insertBefore(at, value, 0, value.length);
            expected.add(index, text);
            assertThat(listpack.bytes(added)).isEqualTo(value);
        } else if (random.nextInt(3) == 0) {
            listpack.replace(at, value, 0, value.length);
            expected.set(index, text);
        } else {
            int count = random.nextInt(1, 4);
            int next = listpack.remove(at, count);
            expected.subList(index, Math.min(expected.size(), index + count)).clear();
            assertThat(next).isEqualTo(index < expected.size() ? at : 0);
        }
    }

    @Test
    void a_search_that_skips_every_second_element_matches_hash_fields_but_not_values() {
        Listpack listpack = Listpack.create(memory);
        for (String value : List.of("name", "city", "city", "7", "7", "name")) {
            listpack.append(ascii(value));
        }
        assertThat(listpack.find(ascii("city"), 0, 4, listpack.first(), 1)).isEqualTo(listpack.at(2));
        assertThat(listpack.find(ascii("7"), 0, 1, listpack.first(), 1)).isEqualTo(listpack.at(-2));
        assertThat(listpack.find(ascii("7"), 0, 1, listpack.first(), 0)).isEqualTo(listpack.at(3));
        assertThat(listpack.find(ascii("age"), 0, 3, listpack.first(), 1)).isZero();
    }

    @Test
    void find_locates_elements_of_every_encoding() {
        List<String> values = new ArrayList<>(List.of("0", "127", "-4096", "32767", "-8388608", "2147483647"));
        values.add(Long.toString(Long.MIN_VALUE));
        for (int length : new int[] {0, 1, 63, 64, 4095, 4096}) {
            values.add("x".repeat(length));
        }
        Listpack listpack = Listpack.create(memory);
        values.forEach(value -> listpack.append(ascii(value)));

        for (int i = 0; i < values.size(); i++) {
            byte[] value = ascii(values.get(i));
            assertThat(listpack.find(value, 0, value.length, listpack.first(), 0))
                    .isEqualTo(listpack.at(i));
            assertThat(listpack.find(value, 0, value.length, listpack.first(), 2))
                    .isEqualTo(i % 3 == 0 ? listpack.at(i) : 0);
        }
    }

    @Test
    void splitting_joining_and_copying_a_listpack_preserve_its_elements() {
        Listpack listpack = Listpack.create(memory);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            expected.add(randomValue());
            listpack.append(ascii(expected.getLast()));
        }
        Listpack rest = listpack.split(listpack.at(70));
        assertThat(read(listpack)).isEqualTo(expected.subList(0, 70));
        assertThat(read(rest)).isEqualTo(expected.subList(70, 200));

        Listpack copy = listpack.copy();
        listpack.appendAll(rest);
        assertThat(read(listpack)).isEqualTo(expected);
        assertThat(read(copy)).hasSize(70);
    }

    @Test
    void the_element_count_is_correct_even_if_it_overflows_the_header_field() {
        Listpack listpack = Listpack.create(memory);
        for (int i = 0; i < 16; i++) {
            listpack.append(ascii("1"));
        }
        while (listpack.size() < 70_000) {
            listpack.appendAll(listpack.copy());
        }
        assertThat(listpack.size()).isEqualTo(131_072);
        listpack.remove(listpack.first(), 131_000);
        assertThat(listpack.size()).isEqualTo(72);
    }

    private static byte[] encoded(Listpack listpack) {
        byte[] bytes = new byte[listpack.length()];
        listpack.data().copyOut(listpack.start(), bytes, 0, bytes.length);
        return bytes;
    }
}
