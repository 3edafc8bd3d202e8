package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.linux.ProcSelf;
import java.io.IOException;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
final class MappedReservationTest {
    private static final long BYTES = 64L << 20;

    @ParameterizedTest
    @CsvSource({"true, rw-p", "false, ---p"})
    void the_whole_reservation_is_mapped_writable_only_with_overcommit(boolean overcommits, String rights)
            throws IOException {
        try (Reservation reservation = new MappedReservation(BYTES, overcommits)) {
            long first = reservation.segment().address();
            reservation.open(0, Spans.SIZE);

            assertThat(rightsAt(first)).isEqualTo("rw-p");
            assertThat(rightsAt(first + BYTES - 1)).isEqualTo(rights);
        }
    }

    private static String rightsAt(long address) throws IOException {
        return ProcSelf.read("maps")
                .lines()
                .map(line -> line.split("[- ]", 3))
                .filter(fields -> Long.compareUnsigned(address, Long.parseUnsignedLong(fields[1], 16)) < 0)
                .map(fields -> fields[2].substring(0, 4))
                .findFirst()
                .orElseThrow();
    }
}
