package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.structure.Memories;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ExpiringHashTest {
    @ParameterizedTest
    @EnumSource
    void matches_a_reference_map_with_ttls_under_random_operations(Memories memories) {
        assertThat(new Trial().run(memories))
                .contains(Encoding.SHORT_HASH, Encoding.SHORT_EXPIRING_HASH, Encoding.EXPIRING_HASH);
    }

    private record Kept(String value, long time) {}

    private static final class Trial extends ValueTrial<HashValue> {
        private final Map<String, Kept> fields = new HashMap<>();
        private long now = 1_000;

        Trial() {
            super(HashValue.class);
        }

        @Override
        HashValue create(ValueParts parts) {
            return HashValue.create(parts);
        }

        private boolean isSeen(String field) {
            Kept kept = fields.get(field);
            return kept != null && (kept.time == HashValue.NO_TTL || kept.time >= now);
        }

        private long timeOfKept(String field) {
            return Objects.requireNonNull(fields.get(field)).time;
        }

        private long timeOf(String field) {
            return isSeen(field) ? timeOfKept(field) : HashValue.NO_FIELD;
        }

        @Override
        void change(HashValue hash, boolean grows) {
            now += random.nextInt(3);
            hash.asOf(now);
            String field = random.nextBoolean() ? element() : element(List.copyOf(fields.keySet()));
            byte[] name = bytes(field);
            int kind = random.nextInt(100);
            if (kind < (grows ? 45 : 15)) {
                put(hash, field);
            } else if (kind < 75) {
                // Coarse expiry times, so that many fields expire at the same moment and some much later.
                long time = random.nextInt(4) == 0 ? HashValue.NO_TTL : now + 10L * random.nextInt(20) + 1;
                assertThat(hash.time(name, 0, name.length)).as("seed %s", seed).isEqualTo(timeOf(field));
                if (isSeen(field)) {
                    hash.expire(name, 0, name.length, time);
                    fields.computeIfPresent(field, (_, kept) -> new Kept(kept.value, time));
                }
            } else if (kind < 80) {
                removeExpiredFields(hash, 1 + random.nextInt(5));
            } else if (kind == 80) {
                fields.replaceAll((each, kept) -> {
                    if (!isSeen(each)) {
                        return kept;
                    }
                    hash.expire(bytes(each), 0, bytes(each).length, HashValue.NO_TTL);
                    return new Kept(kept.value, HashValue.NO_TTL);
                });
            } else {
                boolean isSeen = isSeen(field);
                assertThat(hash.remove(name, 0, name.length))
                        .as("seed %s", seed)
                        .isEqualTo(isSeen);
                if (isSeen) {
                    fields.remove(field);
                }
            }
        }

        private void put(HashValue hash, String field) {
            byte[] name = bytes(field);
            String value = random.nextBoolean() ? "value " + random.nextInt(10) : element();
            byte[] bytes = bytes(value);
            boolean keepsTime = random.nextInt(3) == 0;
            boolean isNew = keepsTime
                    ? hash.putKeepingTtl(name, 0, name.length, bytes, 0, bytes.length)
                    : hash.put(name, bytes);

            assertThat(isNew).as("seed %s", seed).isEqualTo(!isSeen(field));
            fields.put(
                    field, new Kept(value, keepsTime ? Math.max(HashValue.NO_TTL, timeOf(field)) : HashValue.NO_TTL));
        }

        private void removeExpiredFields(HashValue hash, int max) {
            List<String> removed = new ArrayList<>();
            hash.removeExpired(max, field -> removed.add(text(field)));

            List<String> over = fields.keySet().stream()
                    .filter(field -> !isSeen(field))
                    .sorted(Comparator.comparingLong(this::timeOfKept))
                    .toList();
            assertThat(removed).as("seed %s", seed).hasSize(Math.min(max, over.size()));
            assertThat(removed.stream().map(this::timeOfKept))
                    .as("the earliest first, seed %s", seed)
                    .isEqualTo(over.stream().limit(max).map(this::timeOfKept).toList());
            removed.forEach(fields::remove);
        }

        @Override
        void check(HashValue hash) {
            hash.asOf(now);
            Map<String, String> seen = fields.entrySet().stream()
                    .filter(each -> isSeen(each.getKey()))
                    .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().value));
            assertThat(hash.liveCount()).as("seed %s", seed).isEqualTo(seen.size());
            assertThat(hash.earliestExpiry())
                    .as("seed %s", seed)
                    .isEqualTo(fields.values().stream()
                            .mapToLong(Kept::time)
                            .filter(time -> time != HashValue.NO_TTL)
                            .min()
                            .orElse(Long.MAX_VALUE));
            assertThat(hash.hasTtls()).as("seed %s", seed).isEqualTo(hash.earliestExpiry() != Long.MAX_VALUE);
            fields.keySet().forEach(field -> {
                byte[] value = hash.get(bytes(field));
                assertThat(value == null ? null : text(value))
                        .as("seed %s", seed)
                        .isEqualTo(seen.get(field));
            });

            Map<String, String> visited = new HashMap<>();
            hash.forEach((field, value) -> visited.put(text(field), text(value)));
            assertThat(visited).as("seed %s", seed).isEqualTo(seen);
            Map<String, String> scanned = new HashMap<>();
            long cursor = 0;
            do {
                cursor = hash.scan(cursor, (field, value) -> scanned.put(text(field), text(value)));
            } while (cursor != 0);
            assertThat(scanned).as("seed %s", seed).isEqualTo(seen);
            if (!seen.isEmpty()) {
                hash.sampler(random).accept((field, value) -> assertThat(seen).containsEntry(text(field), text(value)));
            }
        }

        @Override
        List<String> expected() {
            List<String> all = new ArrayList<>();
            fields.forEach((field, kept) -> all.add(field + "=" + kept.value + " until " + kept.time));
            all.sort(null);
            return all;
        }

        @Override
        String shown(ElementIterator iterator) {
            return text(iterator.element()) + "=" + text(iterator.value()) + " until " + iterator.time();
        }

        @Override
        void clearModel() {
            fields.clear();
        }
    }
}
