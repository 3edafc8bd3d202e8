package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.structure.Memories;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ListValueTest {
    @ParameterizedTest
    @EnumSource
    void matches_a_reference_list_under_random_operations(Memories memories) {
        assertThat(new Trial(0).run(memories)).containsExactlyInAnyOrder(Encoding.SHORT_LIST, Encoding.LIST);
    }

    @ParameterizedTest
    @EnumSource
    void matches_a_reference_list_when_most_elements_have_their_own_listpack(Memories memories) {
        assertThat(new Trial(2).run(memories)).containsExactlyInAnyOrder(Encoding.SHORT_LIST, Encoding.LIST);
    }

    @ParameterizedTest
    @EnumSource
    void matches_a_reference_list_when_long_enough_to_preallocate(Memories memories) {
        Trial longLists = new Trial(0) {
            @Override
            ListValue create(ValueParts parts) {
                parts.limits().lists(5);
                ListValue list = super.create(parts);
                for (int i = 0; i < 300; i++) {
                    elements.addFirst(element());
                    list.addFirst(
                            bytes(elements.getFirst()), 0, elements.getFirst().length());
                }
                return list;
            }
        };

        assertThat(longLists.run(memories)).contains(Encoding.LIST);
    }

    private static class Trial extends ValueTrial<ListValue> {
        final List<String> elements = new ArrayList<>();

        private final int aloneBytes;

        Trial(int aloneBytes) {
            super(ListValue.class);
            this.aloneBytes = aloneBytes;
        }

        @Override
        boolean isOrdered() {
            return true;
        }

        @Override
        ListValue create(ValueParts parts) {
            parts.limits().aloneInList(aloneBytes);
            return ListValue.create(parts);
        }

        @Override
        void change(ListValue list, boolean grows) {
            String element = element();
            byte[] bytes = bytes(element);
            int index = random.nextInt(elements.size() + 1);
            if (elements.isEmpty() || random.nextInt(100) < (grows ? 65 : 25)) {
                add(list, element, bytes, index);
                return;
            }
            int present = Math.min(index, elements.size() - 1);
            switch (random.nextInt(4)) {
                case 0 -> {
                    list.set(present, bytes, 0, bytes.length);
                    elements.set(present, element);
                }
                case 1 -> {
                    assertThat(text(list.get(present))).as("seed %s", seed).isEqualTo(elements.remove(present));
                    list.remove(present, 1);
                }
                default -> {
                    int count = Math.min(random.nextInt(12), elements.size() - present);
                    list.remove(present, count);
                    elements.subList(present, present + count).clear();
                }
            }
        }

        private void add(ListValue list, String element, byte[] bytes, int index) {
            switch (random.nextInt(4)) {
                case 0 -> {
                    list.addFirst(bytes, 0, bytes.length);
                    elements.addFirst(element);
                }
                case 1 -> {
                    list.addLast(bytes);
                    elements.addLast(element);
                }
                default -> {
                    list.insert(index, bytes, 0, bytes.length);
                    elements.add(index, element);
                }
            }
        }

        @Override
        void check(ListValue list) {
            assertThat(list.size()).isEqualTo(elements.size());
            for (int i = 0; i < elements.size(); i++) {
                assertThat(text(list.get(i))).as("seed %s", seed).isEqualTo(elements.get(i));
            }
            int from = random.nextInt(elements.size() + 1);
            int to = random.nextInt(from, elements.size() + 1);
            List<String> part = new ArrayList<>();
            list.forEach(from, to, (index, element) -> {
                assertThat(index).isEqualTo(from + part.size());
                return part.add(text(element));
            });
            assertThat(part).as("%s to %s, seed %s", from, to, seed).isEqualTo(elements.subList(from, to));

            List<String> backwards = new ArrayList<>();
            int max = random.nextInt(1, elements.size() + 1);
            list.forEachBackwards((index, element) -> {
                assertThat(index).isEqualTo(elements.size() - 1 - backwards.size());
                backwards.add(text(element));
                return backwards.size() < max;
            });
            assertThat(backwards)
                    .as("seed %s", seed)
                    .isEqualTo(elements.reversed().subList(0, max));
        }

        @Override
        List<String> expected() {
            return List.copyOf(elements);
        }

        @Override
        String shown(ElementIterator iterator) {
            return text(iterator.element());
        }

        @Override
        void clearModel() {
            elements.clear();
        }
    }
}
