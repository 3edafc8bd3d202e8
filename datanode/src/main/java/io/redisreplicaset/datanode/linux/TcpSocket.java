package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The options of a TCP socket that bound, free and measure its kernel memory: see tcp(7) and socket(7). The constants
/// are the same on x86-64 and ARM. An option that the kernel lacks, as under gVisor, has no effect and reads as 0.
public record TcpSocket(int descriptor) {
    private static final CFunction GET = new CFunction("getsockopt");
    private static final CFunction SET = new CFunction("setsockopt");

    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SO_LINGER = 13;
    private static final int SO_MEMINFO = 55;
    private static final int SO_BUF_LOCK = 72;
    private static final int SOL_TCP = 6;
    private static final int TCP_WINDOW_CLAMP = 10;
    private static final int TCP_INFO = 11;
    private static final int TCP_USER_TIMEOUT = 18;
    private static final int TCP_NOTSENT_LOWAT = 25;
    private static final int TCP_ESTABLISHED = 1;

    // Byte offsets in the results of SO_MEMINFO and TCP_INFO.
    private static final int RMEM_ALLOC = 0;
    private static final int WMEM_QUEUED = 20;
    private static final int TCPI_STATE = 0;
    private static final int TCPI_BACKOFF = 4;
    private static final int TCPI_UNACKED = 24;
    private static final int TCPI_NOTSENT_BYTES = 144;
    private static final int VALUE_BYTES = TCPI_NOTSENT_BYTES + Integer.BYTES;

    /// An option's value, followed by its length.
    private static final ThreadLocal<MemorySegment> BUFFER =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(VALUE_BYTES + Integer.BYTES, Long.BYTES));

    /// The state of the output that the kernel holds.
    ///
    /// @param timeouts the retransmissions or window probes in a row that made no progress
    public record SendQueue(int unsentBytes, int segmentsInFlight, int timeouts) {
        /// Each timeout doubles, starting at 200 ms, so this many take over a second.
        private static final int STALL_TIMEOUTS = 3;

        /// Whether output waits because the peer's receive buffer is full, or the peer does not answer.
        public boolean waitsForPeer() {
            return segmentsInFlight == 0 ? unsentBytes > 0 : timeouts > 0;
        }

        public boolean isStalled() {
            return waitsForPeer() && timeouts >= STALL_TIMEOUTS;
        }
    }

    /// The kernel memory of the send and receive queues.
    public long queuedBytes() {
        MemorySegment info = get(SOL_SOCKET, SO_MEMINFO);
        return (long) info.get(JAVA_INT, RMEM_ALLOC) + info.get(JAVA_INT, WMEM_QUEUED);
    }

    public SendQueue sendQueue() {
        MemorySegment info = get(SOL_TCP, TCP_INFO);
        return new SendQueue(
                info.get(JAVA_INT, TCPI_NOTSENT_BYTES),
                info.get(JAVA_INT, TCPI_UNACKED),
                Byte.toUnsignedInt(info.get(JAVA_BYTE, TCPI_BACKOFF)));
    }

    /// Whether the peer's FIN or reset has arrived, even if input before it is still unread.
    public boolean hasPeerClosed() {
        return get(SOL_TCP, TCP_INFO).get(JAVA_BYTE, TCPI_STATE) > TCP_ESTABLISHED;
    }

    /// Limits the output that the kernel takes before it can send it. Unlike a small `SO_SNDBUF`, this does not limit
    /// the bytes in flight, so a distant peer is served at full speed.
    ///
    /// @param bytes 0 for the system's default
    public void limitUnsent(int bytes) {
        set(SOL_TCP, TCP_NOTSENT_LOWAT, bytes);
    }

    /// Limits the kernel memory of unread input, and turns off the autotuning that would raise this limit.
    public void fixReceiveBuffer(int bytes) {
        set(SOL_SOCKET, SO_RCVBUF, bytes / 2); // the kernel doubles it
        set(SOL_TCP, TCP_WINDOW_CLAMP, bytes);
    }

    /// Undoes [#fixReceiveBuffer], since Linux 5.14.
    public void autotuneReceiveBuffer() {
        set(SOL_SOCKET, SO_BUF_LOCK, 0);
    }

    /// Makes `close` discard the queued output and send a TCP reset.
    public void resetOnClose() {
        set(SOL_SOCKET, SO_LINGER, 1, 0);
    }

    /// Makes the kernel drop the connection once its output has made no progress for this long.
    public void abortWhenStalledFor(int millis) {
        set(SOL_TCP, TCP_USER_TIMEOUT, millis);
    }

    private MemorySegment get(int level, int option) {
        MemorySegment value = BUFFER.get().fill((byte) 0);
        value.set(JAVA_INT, VALUE_BYTES, VALUE_BYTES);
        GET.call(descriptor, level, option, value.address(), value.address() + VALUE_BYTES);
        return value;
    }

    private void set(int level, int option, int... fields) {
        MemorySegment value = BUFFER.get();
        MemorySegment.copy(fields, 0, value, JAVA_INT, 0, fields.length);
        SET.call(descriptor, level, option, value.address(), (long) fields.length * Integer.BYTES);
    }
}
