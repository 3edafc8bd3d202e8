package io.redisreplicaset.bench;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// The B-tree operations behind ZRANK, ZRANGE and ZADD, on random scores.
public class TreeBenchmark extends PartBenchmark {
    /// The tree never reads a record, so all entries can name the same one.
    private static final int RECORD = 1;

    @Param({"1000", "1000000"})
    public int size;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Memory memory = Memory.reserve(MEMORY_BYTES);
    private final CountedBTree tree = new CountedBTree(memory, CountedBTree.create(memory, false));

    @Setup
    public void fill() {
        for (int i = 0; i < size; i++) {
            long number = random.nextLong();
            tree.add(placeOf(number), number, RECORD, 1);
        }
    }

    @TearDown
    public void close() {
        memory.close();
    }

    private static SeekPredicate placeOf(long wanted) {
        return (number, _) -> number < wanted;
    }

    @Benchmark
    public long rank() {
        return tree.rank(placeOf(random.nextLong()));
    }

    @Benchmark
    public long findByPosition() {
        return tree.at(random.nextInt(size)).number();
    }

    /// The new entry goes elsewhere, so that nodes split and join while the size stays.
    @Benchmark
    public void removeAndAdd() {
        tree.at(random.nextInt(size)).remove();
        long number = random.nextLong();
        tree.add(placeOf(number), number, RECORD, 1);
    }
}
