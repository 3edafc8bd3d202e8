package io.redisreplicaset.operator.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BalanceTest {
    @Test
    void the_initial_layout_needs_no_migration() {
        for (int shards = 1; shards <= ShardingIntent.MAX_SHARDS; shards++) {
            assertThat(new Balance(SlotLayout.even(shards), first(shards)).candidates())
                    .isEmpty();
        }
    }

    @Test
    void rebalancing_needs_fewer_migrations_than_there_are_shards_and_moves_no_slot_twice() {
        SlotLayout layout = SlotLayout.even(3);
        long term = 0;
        for (int shards : List.of(6, 2, 7, 64, 63, 5, 1, 33, 3)) {
            int involved = Math.max(shards, layout.shards().size());
            Balance balance = new Balance(layout, first(shards));
            int planned = balance.slotsToMove();
            List<Balance.Transfer> done = new ArrayList<>();
            term++;
            while (balance.slotsToMove() > 0 && done.size() < involved) {
                Balance.Transfer next = balance.candidates().getFirst();
                SlotRanges slots = layout.slotsOf(next.source()).take(next.slots());
                SlotClaim.Version version = new SlotClaim.Version(term, 1);
                layout = layout.after(new SlotMigration(SlotMigration.Id.NONE, next.target(), version, slots));
                balance = new Balance(layout, first(shards));
                done.add(next);
            }

            int share = SlotRanges.SLOT_COUNT / shards;
            assertThat(done).hasSizeLessThan(involved);
            assertThat(done.stream().mapToInt(Balance.Transfer::slots).sum()).isEqualTo(planned);
            assertThat(first(shards)).map(layout::slotsOf).map(SlotRanges::size).isSubsetOf(share, share + 1);
        }
    }

    private static List<Integer> first(int shards) {
        return IntStream.range(0, shards).boxed().toList();
    }
}
