package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.structure.Memories;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SetValueTest {
    @ParameterizedTest
    @EnumSource
    void matches_a_reference_set_under_random_operations(Memories memories) {
        assertThat(new Trial().run(memories))
                .containsExactlyInAnyOrder(Encoding.NUMBER_SET, Encoding.SHORT_SET, Encoding.SET);
    }

    private static final class Trial extends ValueTrial<SetValue> {
        private final Set<String> members = new HashSet<>();

        /// The number of changes so far. The first members are integers, so that the set passes through every encoding.
        private int changes;

        Trial() {
            super(SetValue.class);
        }

        @Override
        SetValue create(ValueParts parts) {
            return SetValue.create(parts);
        }

        private String member() {
            if (changes < 20) {
                return Long.toString(random.nextLong() >> random.nextInt(64));
            }
            return changes < 300 ? "member " + random.nextInt(400) : element();
        }

        @Override
        void change(SetValue set, boolean grows) {
            changes++;
            if (random.nextInt(100) < (grows ? 70 : 20)) {
                String member = member();
                assertThat(set.add(bytes(member))).as("seed %s", seed).isEqualTo(members.add(member));
            } else {
                String member = element(List.copyOf(members));
                assertThat(set.remove(bytes(member))).as("seed %s", seed).isEqualTo(members.remove(member));
            }
        }

        @Override
        void check(SetValue set) {
            members.forEach(member ->
                    assertThat(set.contains(bytes(member))).as("seed %s", seed).isTrue());
            assertThat(set.contains(bytes("no such member"))).isFalse();
            assertThat(set.contains(bytes("-123456789012"))).isFalse();
            assertThat(set.size()).isEqualTo(members.size());

            List<String> visited = new ArrayList<>();
            set.forEach(member -> visited.add(text(member)));
            assertThat(visited).as("seed %s", seed).containsExactlyInAnyOrderElementsOf(members);

            Set<String> scanned = new HashSet<>();
            long cursor = 0;
            do {
                cursor = set.scan(cursor, member -> scanned.add(text(member)));
            } while (cursor != 0);
            assertThat(scanned).as("seed %s", seed).isEqualTo(members);
            assertThat(members).contains(text(set.random(random)));
        }

        @Override
        List<String> expected() {
            return members.stream().sorted().toList();
        }

        @Override
        String shown(ElementIterator iterator) {
            return text(iterator.element());
        }

        @Override
        void clearModel() {
            members.clear();
            changes = 0;
        }
    }
}
