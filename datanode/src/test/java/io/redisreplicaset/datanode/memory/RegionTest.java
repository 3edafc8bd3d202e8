package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import java.lang.foreign.Arena;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RegionTest {
    private static final int SIZE = 4 << 20;

    private final Region region = new Region(Arena.ofAuto().allocate(SIZE));

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, SIZE - 7, SIZE, Long.MAX_VALUE})
    void rejects_out_of_bounds_access(long at) {
        List<Runnable> accesses = List.of(
                () -> region.getLong(at),
                () -> region.putLong(at, 1),
                () -> region.copyIn(new byte[8], 0, at, 8),
                () -> region.copyOut(at, new byte[8], 0, 8),
                () -> region.copy(0, at, 8),
                () -> region.copy(at, 0, 8),
                () -> region.fill(at, 8, (byte) 1),
                () -> region.fill(8, at, (byte) 1));
        accesses.forEach(access -> assertThatIndexOutOfBoundsException().isThrownBy(access::run));
    }

    @Test
    void refuses_a_copy_beyond_the_array() {
        assertThatIndexOutOfBoundsException().isThrownBy(() -> region.copyOut(0, new byte[8], 1, 8));
        assertThatIndexOutOfBoundsException().isThrownBy(() -> region.copyIn(new byte[8], -1, 0, 8));
    }

    @Test
    void copies_megabytes_between_overlapping_ranges() {
        byte[] written = new byte[SIZE - 3];
        byte[] read = new byte[written.length];
        new Random(1).nextBytes(written);
        region.copyIn(written, 0, 0, written.length);
        region.copy(0, 3, written.length);
        region.copy(3, 1, written.length);
        region.copyOut(1, read, 0, read.length);
        assertThat(Arrays.mismatch(read, written)).isEqualTo(-1);
    }

    @Test
    void refuses_access_once_the_address_space_is_unmapped() {
        AddressSpace addresses = Memory.addresses(SIZE);
        addresses.close();
        assertThatIllegalStateException()
                .isThrownBy(() -> addresses.dataRegion().getByte(0));
        assertThatIllegalStateException().isThrownBy(() -> addresses.spans().putInt(0, 1));
    }
}
