package io.redisreplicaset.datanode.modules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests the formats for which there is no recorded file. `CheckCommandTest` reads those of RediSearch 2.10.
final class AuxDecodersTest {
    private static final String UNREAD = "search indexes or dictionaries whose names cannot be read";

    /// @param fields integers, doubles, and strings with one byte per character
    private static List<String> decode(String type, int version, Object... fields) {
        List<String> found = new ArrayList<>();
        AuxCursor cursor = AuxDecoders.open(type, version, state -> found.add(state.describe()));
        for (Object field : fields) {
            cursor.accept(
                    switch (field) {
                        case Integer value -> new AuxField.Int(value);
                        case String text -> new AuxField.Text(ByteBuffer.wrap(text.getBytes(ISO_8859_1)));
                        default -> new AuxField.Real();
                    });
        }
        cursor.end();
        return found;
    }

    private static Object[] twoIndexes(int version) {
        List<Object> fields = new ArrayList<>(List.of(2));
        for (String name : List.of("a\0", "b\0")) {
            fields.addAll(List.of(name, 0, 1, "title\0"));
            fields.addAll(version < 18 ? List.of() : List.of(0));
            fields.addAll(List.of(1, 0, -1, 0, 1.0, "HASH\0", 1, "doc:\0", 0, 0, 0, 0, 1.0, 0));
            fields.addAll(version < 24 ? List.of() : List.of(0));
            fields.addAll(List.of(0, 0));
        }
        return fields.toArray();
    }

    @Test
    void reads_the_indexes_of_the_first_and_the_latest_format_of_redisearch() {
        for (int version : new int[] {17, 23, 27}) {
            assertThat(decode("ft_index0", version, twoIndexes(version)))
                    .containsExactly("search index 'a'", "search index 'b'");
        }
    }

    @Test
    void reports_that_indexes_remain_when_their_format_is_not_understood() {
        assertThat(decode("ft_index0", 99, 2, "a\0", 0, "new field", 1)).containsExactly("search index 'a'", UNREAD);
        assertThat(decode("ft_index0", 23, 1)).containsExactly(UNREAD);
    }

    @Test
    void reads_the_indexes_of_valkey_search_past_their_contents() {
        String withContent = "\b\1\20\1\32\7\n\5items";
        String inDatabase3 = "\b\1\32\10\n\4docs@\3";
        String coordinator = "\b\2\"\0";

        assertThat(decode("Vk-Search", 1, 0x10000, 3, withContent, "\b\1", "\n\1x", "", coordinator, inDatabase3))
                .containsExactly("search index 'items'", "search index 'docs' of database 3");
    }

    @Test
    void a_record_is_empty_only_without_fields_or_with_the_count_0_of_a_known_module() {
        assertThat(decode("something", 1)).isEmpty();
        assertThat(decode("GearsType", 1, 0)).isEmpty();
        assertThat(decode("GearsType", 1, 1, "library")).containsExactly("auxiliary data of module 'GearsType'");
        assertThat(decode("something", 1, 0)).containsExactly("auxiliary data of module 'something'");
    }

    @Test
    void damaged_records_throw_nothing() {
        Random random = new Random(TestSeed.next());
        for (int i = 0; i < 5_000; i++) {
            Object[] fields = twoIndexes(23);
            byte[] noise = new byte[random.nextInt(20)];
            random.nextBytes(noise);
            String text = new String(noise, ISO_8859_1);
            fields[random.nextInt(fields.length)] = random.nextBoolean() ? text : (Object) random.nextInt(-2, 300);

            assertThat(decode("ft_index0", 23, fields)).isNotEmpty();
            assertThat(decode("Vk-Search", 1, 1, 1, text)).allMatch(line -> line.startsWith("search index"));
        }
    }
}
