package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.structure.Memories;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class HashValueTest {
    @ParameterizedTest
    @EnumSource
    void matches_a_reference_map_under_random_operations(Memories memories) {
        assertThat(new Trial().run(memories)).containsExactlyInAnyOrder(Encoding.SHORT_HASH, Encoding.HASH);
    }

    private static final class Trial extends ValueTrial<HashValue> {
        private final Map<String, String> fields = new HashMap<>();

        Trial() {
            super(HashValue.class);
        }

        @Override
        HashValue create(ValueParts parts) {
            return HashValue.create(parts);
        }

        @Override
        void change(HashValue hash, boolean grows) {
            String field = random.nextBoolean() ? element() : element(List.copyOf(fields.keySet()));
            if (random.nextInt(100) < (grows ? 70 : 20)) {
                // A new value often has the same length as the value it replaces.
                String value = random.nextBoolean() ? "value " + random.nextInt(10) : element();
                boolean isNew = hash.put(bytes(field), bytes(value));
                assertThat(isNew).as("seed %s", seed).isEqualTo(fields.put(field, value) == null);
            } else {
                byte[] padded = bytes("<" + field + ">");
                boolean wasThere = hash.remove(padded, 1, padded.length - 2);
                assertThat(wasThere).as("seed %s", seed).isEqualTo(fields.remove(field) != null);
            }
        }

        @Override
        void check(HashValue hash) {
            fields.forEach((field, value) ->
                    assertThat(hash.get(bytes(field))).as("seed %s", seed).isEqualTo(bytes(value)));
            assertThat(hash.get(bytes("no such field"))).isNull();
            assertThat(hash.size()).isEqualTo(fields.size());

            Map<String, String> visited = new HashMap<>();
            hash.forEach((field, value) -> visited.put(text(field), text(value)));
            assertThat(visited).as("seed %s", seed).isEqualTo(fields);

            Map<String, String> scanned = new HashMap<>();
            long cursor = 0;
            do {
                cursor = hash.scan(cursor, (field, value) -> scanned.put(text(field), text(value)));
            } while (cursor != 0);
            assertThat(scanned).as("seed %s", seed).isEqualTo(fields);
            hash.sampler(random).accept((field, value) -> assertThat(fields).containsEntry(text(field), text(value)));
        }

        @Override
        List<String> expected() {
            List<String> all = new ArrayList<>();
            fields.forEach((field, value) -> all.add(field + "=" + value));
            all.sort(null);
            return all;
        }

        @Override
        String shown(ElementIterator iterator) {
            return text(iterator.element()) + "=" + text(iterator.value());
        }

        @Override
        void clearModel() {
            fields.clear();
        }
    }
}
