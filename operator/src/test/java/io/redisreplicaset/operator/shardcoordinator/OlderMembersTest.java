package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OlderMembersTest {
    private final FakeShardedSet set = FakeShardedSet.running(2);

    private void upgrade(int shard, int... ordinals) {
        for (int ordinal : ordinals) {
            set.shard(shard).fixture.node(ordinal).supportsJson();
        }
        set.signalChange();
    }

    @Test
    void the_map_lists_an_older_member_from_the_first_upgrade_to_its_own_even_while_it_is_down() {
        assertThat(set.maps()).isNotEmpty().noneMatch(map -> map.contains("older "));
        String line = "older 1 " + set.shard(1).fixture.node(2).name + " -\n";

        upgrade(0, 0, 1, 2);
        upgrade(1, 0, 1);
        assertThat(set.maps())
                .allSatisfy(map -> assertThat(map).containsOnlyOnce("older ").contains(line));

        set.shard(1).fixture.node(2).silent();
        set.signalChange();
        assertThat(set.maps()).anyMatch(map -> map.contains(line));
    }

    @Test
    void a_member_of_an_upgraded_set_is_not_listed_when_it_goes_down() {
        upgrade(0, 0, 1, 2);
        upgrade(1, 0, 1, 2);

        set.shard(1).fixture.node(2).silent();
        set.signalChange();

        assertThat(set.maps()).isNotEmpty().noneMatch(map -> map.contains("older "));
    }
}
