package io.redisreplicaset.datanode.script.lua;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LuaTableTest {
    private final Meter meter = new Meter(new Meter.Watch() {
        @Override
        public void working() {}

        @Override
        public long allowance(long wanted) {
            return Long.MAX_VALUE;
        }
    });

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 8, 9, 100})
    void the_length_of_a_table_with_a_nil_hole_does_not_depend_on_preallocation(int count) {
        for (int gap = 1; gap <= count + 1; gap++) {
            assertThat(lengthWithGap(LuaTable.forList(meter, count), count, gap))
                    .isEqualTo(lengthWithGap(new LuaTable(meter), count, gap));
        }
    }

    private static int lengthWithGap(LuaTable table, int count, int gap) {
        for (int i = 1; i <= count; i++) {
            table.set(i, LuaBoolean.TRUE);
        }
        table.set(gap, LuaNil.NIL);
        return table.length();
    }
}
