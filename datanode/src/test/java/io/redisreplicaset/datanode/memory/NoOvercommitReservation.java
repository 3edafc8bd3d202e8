package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.BitSet;

/// A real address reservation that simulates an operating system without overcommit: it commits at most `grantedBytes`.
final class NoOvercommitReservation implements Reservation {
    private static final int SPAN = 64 * 1024;

    private final Reservation addresses;
    long grantedBytes = Long.MAX_VALUE;

    /// Spans that were prefaulted and not released since.
    final BitSet prefaulted = new BitSet();

    NoOvercommitReservation(long bytes) {
        addresses = Reservation.isMapped() ? new MappedReservation(bytes, false) : Reservation.of(bytes);
    }

    private static void requireWholePages(long offset, long length) {
        assertThat(offset % SPAN).isZero();
        assertThat(length % SPAN).isZero();
    }

    @Override
    public MemorySegment segment() {
        return addresses.segment();
    }

    @Override
    public void open(long offset, long length) {
        requireWholePages(offset, length);
        if (length > grantedBytes) {
            throw new MemoryRefusedException("no overcommit");
        }
        grantedBytes -= length;
        addresses.open(offset, length);
    }

    @Override
    public void releasePages(long offset, long length) {
        requireWholePages(offset, length);
        prefaulted.clear((int) (offset / SPAN), (int) ((offset + length) / SPAN));
        addresses.releasePages(offset, length);
    }

    @Override
    public void prefault(long offset, long length) {
        prefaulted.set((int) (offset / SPAN), (int) ((offset + length) / SPAN));
    }

    @Override
    public void close() {
        addresses.close();
    }
}
