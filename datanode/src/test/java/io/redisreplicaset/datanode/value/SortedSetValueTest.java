package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.structure.Memories;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SortedSetValueTest {
    @ParameterizedTest
    @EnumSource
    void matches_a_reference_sorted_list_under_random_operations(Memories memories) {
        assertThat(new Trial().run(memories)).containsExactlyInAnyOrder(Encoding.SHORT_SORTED_SET, Encoding.SORTED_SET);
    }

    private static final class Trial extends ValueTrial<SortedSetValue> {
        private final Map<String, Double> scores = new HashMap<>();

        Trial() {
            super(SortedSetValue.class);
        }

        @Override
        SortedSetValue create(ValueParts parts) {
            return SortedSetValue.create(parts);
        }

        private double score() {
            return switch (random.nextInt(8)) {
                case 0 -> Double.POSITIVE_INFINITY;
                case 1 -> Double.NEGATIVE_INFINITY;
                case 2 -> random.nextLong() >> random.nextInt(64);
                case 3 -> -0.0;
                case 4 -> random.nextDouble() * 1e300;
                default -> random.nextInt(-10, 10) / 4.0;
            };
        }

        /// Normalizes -0.0 to 0.0, because a listpack does not store the sign of zero.
        private static double plain(double score) {
            return score + 0.0;
        }

        private List<Entry<String, Double>> inOrder() {
            return scores.entrySet().stream()
                    .sorted(Entry.<String, Double>comparingByValue().thenComparing(Entry.comparingByKey()))
                    .toList();
        }

        @Override
        void change(SortedSetValue set, boolean grows) {
            if (random.nextInt(100) < (grows ? 70 : 20)) {
                String member = random.nextInt(3) == 0 ? element(List.copyOf(scores.keySet())) : element();
                double score = score();
                boolean isNew = set.put(bytes(member), score);
                assertThat(isNew).as("seed %s", seed).isEqualTo(scores.put(member, plain(score)) == null);
            } else if (random.nextInt(8) > 0) {
                byte[] member = bytes(element(List.copyOf(scores.keySet())));
                boolean wasThere = set.remove(member, 0, member.length);
                assertThat(wasThere).as("seed %s", seed).isEqualTo(scores.remove(text(member)) != null);
            } else {
                int from = random.nextInt(scores.size() + 1);
                int to = Math.min(scores.size(), from + random.nextInt(10));
                set.remove(from, to);
                inOrder().subList(from, to).forEach(gone -> scores.remove(gone.getKey()));
            }
        }

        @Override
        void check(SortedSetValue set) {
            List<Entry<String, Double>> all = inOrder();
            assertThat(set.size()).isEqualTo(all.size());
            for (int i = 0; i < all.size(); i++) {
                byte[] member = bytes(all.get(i).getKey());
                assertThat(plain(set.score(member)))
                        .as("seed %s", seed)
                        .isEqualTo(all.get(i).getValue());
                assertThat(set.rank(member, 0, member.length))
                        .as("seed %s", seed)
                        .isEqualTo(i);
            }
            assertThat(set.score(bytes("no such member"))).isNaN();
            assertThat(set.rank(bytes("no such member"), 0, 14)).isEqualTo(-1);
            checkRanges(set, all);
            checkPositions(set, all);

            Map<String, Double> scanned = new HashMap<>();
            long cursor = 0;
            do {
                cursor = set.scan(cursor, (member, score) -> scanned.put(text(member), plain(score)));
            } while (cursor != 0);
            assertThat(scanned).as("seed %s", seed).isEqualTo(scores);
            set.random(random, (member, score) -> assertThat(scores).containsEntry(text(member), plain(score)));
        }

        private void checkRanges(SortedSetValue set, List<Entry<String, Double>> all) {
            int from = random.nextInt(all.size() + 1);
            int to = random.nextInt(from, all.size() + 1);
            List<String> expected =
                    all.subList(from, to).stream().map(Entry::getKey).toList();
            List<String> forwards = new ArrayList<>();
            set.forEach(from, to, (member, _) -> forwards.add(text(member)));
            List<String> backwards = new ArrayList<>();
            set.forEachBackwards(to, from, (member, _) -> backwards.add(text(member)));

            assertThat(forwards).as("%s to %s, seed %s", from, to, seed).isEqualTo(expected);
            assertThat(backwards.reversed())
                    .as("%s to %s, seed %s", from, to, seed)
                    .isEqualTo(expected);
        }

        private void checkPositions(SortedSetValue set, List<Entry<String, Double>> all) {
            double score = plain(score());
            long below = all.stream().filter(entry -> entry.getValue() < score).count();
            long upTo = all.stream().filter(entry -> entry.getValue() <= score).count();
            assertThat(set.positionOf(new RangeBound.OfScore(score, false)))
                    .as("%s, seed %s", score, seed)
                    .isEqualTo(below);
            assertThat(set.positionOf(new RangeBound.OfScore(score, true)))
                    .as("%s, seed %s", score, seed)
                    .isEqualTo(upTo);
            assertThat(set.positionOf(new RangeBound.AtEnd(false))).isZero();
            assertThat(set.positionOf(new RangeBound.AtEnd(true))).isEqualTo(all.size());
        }

        @Override
        List<String> expected() {
            return scores.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue())
                    .sorted(Comparator.naturalOrder())
                    .toList();
        }

        @Override
        String shown(ElementIterator iterator) {
            return text(iterator.element()) + "=" + plain(iterator.score());
        }

        @Override
        void clearModel() {
            scores.clear();
        }
    }
}
