package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class TreeFetchTest {
    @Test
    void prefetch_finds_the_last_record_in_trees_of_any_height() {
        try (Memory memory = Memory.reserve(64 << 20)) {
            int[] sizes = {1, 3000, 41, 100};
            int[] pieces = Arrays.stream(sizes)
                    .map(size -> treeOfRecordsUpTo(size, memory))
                    .toArray();

            CountedBTree.prefetchLast(memory, pieces, pieces.length);

            assertThat(pieces).isEqualTo(sizes);
        }
    }

    private static int treeOfRecordsUpTo(int last, Memory memory) {
        CountedBTree tree = new CountedBTree(memory, CountedBTree.create(memory, false));
        for (int record = 1; record <= last; record++) {
            tree.at(tree.size()).insertBefore(record, record, 1);
        }
        return tree.root();
    }
}
