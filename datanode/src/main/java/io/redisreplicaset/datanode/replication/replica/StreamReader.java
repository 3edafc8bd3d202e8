package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.Arrays;
import java.util.function.LongConsumer;

/// Splits the replication stream into requests, and reports which of its bytes have been applied.
///
/// ```
///   bytes received:      [ SET … ][ MULTI ][ INCR … ][ EXEC ][ SET …      (incomplete)
///   reported, once:      |--------------------------------->|
/// ```
/// A transaction counts as applied only at EXEC, so a link that breaks inside one resumes from MULTI. The upstream's
/// bytes are reported verbatim, so sub-replicas get the same stream at the same offsets.
public final class StreamReader {
    /// Executes the parsed requests.
    public interface Applier extends PrefetchHook {
        @Override
        default int prefetchRequests(byte[] buffer, int from, int to) {
            return to;
        }

        /// Runs one request.
        After run(Request request);

        /// Reports applied bytes of the stream, contiguous with those of the previous call. A large transaction is
        /// reported in consecutive calls after all of it has run.
        ///
        /// @return whether to continue; false if the link was closed
        boolean applied(byte[] bytes, int offset, int length);

        /// Reports applied bytes for the start of a large transaction, or for a request with off-heap arguments.
        boolean applied(Chunks bytes);

        /// Reports the single request that returned [After#COMPLETE_REPORT_NOW]. All earlier bytes have been reported.
        default boolean appliedAlone(byte[] bytes, int offset, int length) {
            return applied(bytes, offset, length);
        }
    }

    /// The state of the replication stream after a request has run.
    public enum After {
        /// The request was part of a MULTI transaction whose EXEC has not run yet, so it does not count as applied.
        OPEN,
        /// No transaction is open, so everything up to and including this request counts as applied.
        COMPLETE,
        /// No transaction is open, and this request must be reported as applied before the next one runs.
        COMPLETE_REPORT_NOW,
        /// Outside a transaction. The request controls the link, and its bytes are not part of the stream.
        OUT_OF_BAND,
        /// Stop executing. Earlier requests count as applied, but this one does not.
        STOP
    }

    /// The limit on a buffered transaction or request plus the input after it: the maximum array length.
    private static final int MAX_KEPT_BYTES = Integer.MAX_VALUE - 8;

    /// A buffer above this size is shrunk once it is mostly unused.
    private static final int KEPT_BUFFER_BYTES = 1024 * 1024;

    /// A large buffer grows by at least 1/16.
    private static final int GROWTH_DIVISOR = 16;

    private static final int QUEUED_COMMAND_FACTOR = 4;

    /// An upstream may hold values larger than what this node's own clients may send.
    private static final long MAX_BULK_BYTES = Integer.MAX_VALUE - 1024;

    private final RequestParser parser;
    private final LongConsumer reserveHeap;

    /// Input not yet reported as applied: an open transaction, followed by an incomplete request.
    private byte[] kept = new byte[0];

    private int keptLength;

    /// How much of [#kept] has been run, as part of an open transaction.
    private int runLength;

    private int runEnd;

    /// The earlier bytes of a large unfinished MULTI transaction, moved out of [#kept]. A single array would need
    /// three times the transaction's size each time it grew.
    private final Chunks setAside = new Chunks();

    /// @param reserveHeap called with a byte count before a large request or transaction needs that much more heap
    public StreamReader(SharedBytes.Source largeArguments, LongConsumer reserveHeap) {
        this.reserveHeap = reserveHeap;
        parser = new RequestParser(largeArguments);
        parser.limits(MAX_BULK_BYTES, true);
    }

    /// Discards unapplied input. The next connection resumes from the last applied offset.
    public void reset() {
        parser.reset();
        kept = new byte[0];
        keptLength = 0;
        runLength = 0;
        setAside.clear();
    }

    /// Bytes that arrived and are not applied yet.
    public int pendingBytes() {
        return (int) Math.min(
                MAX_KEPT_BYTES, setAside.bytes() + keptLength + parser.offHeapBytes() - parser.unfilledOffHeapBytes());
    }

    /// Consumes input, runs the complete requests and buffers the rest.
    ///
    /// @throws RespProtocolException if the input is malformed; earlier requests still count as applied
    public void take(byte[] bytes, int from, int to, Applier applier) {
        if (keptLength == 0) {
            int reported = run(bytes, from, from, to, applier);
            if (reported >= 0) {
                keep(bytes, reported, to, runEnd - reported);
            }
            return;
        }
        append(bytes, from + parser.divert(bytes, from, to), to);
        int reported = run(kept, 0, runLength, keptLength, applier);
        if (reported >= 0) {
            runLength = runEnd - reported;
        }
        // Compact the buffer only after progress, so that a large request is not moved on every read.
        if (reported > 0) {
            discardPrefix(reported);
        }
        if (runLength > KEPT_BUFFER_BYTES / 2) {
            // Reserve extra heap: queued commands take more memory than their wire size.
            reserveHeap.accept((long) QUEUED_COMMAND_FACTOR * KEPT_BUFFER_BYTES + runLength);
            setAside.append(kept, 0, runLength);
            discardPrefix(runLength);
            runLength = 0;
        }
    }

    /// Reports replication stream bytes as applied: first the buffered start of a large transaction, then the given
    /// range.
    private boolean reportApplied(Applier applier, byte[] buffer, int offset, int length) {
        boolean shouldContinue = setAside.isEmpty() || applier.applied(setAside);
        setAside.clear();
        return shouldContinue && (length == 0 || applier.applied(buffer, offset, length));
    }

    private void discardPrefix(int reported) {
        System.arraycopy(kept, reported, kept, 0, keptLength - reported);
        keptLength -= reported;
        if (kept.length > KEPT_BUFFER_BYTES && keptLength < kept.length / 4) {
            kept = Arrays.copyOf(kept, keptLength);
        }
    }

    /// Runs the requests in `buffer[at, to)`. Those between `reported` and `at` have already run.
    ///
    /// @return the end of the bytes reported as applied, or -1 if all input must be discarded
    private int run(byte[] buffer, int reported, int at, int to, Applier applier) {
        int reportedTo = reported;
        int completeEnd = reported;
        runEnd = at;
        int prefetchedTo = at;
        while (runEnd < to) {
            try {
                if (!parser.parse(buffer, runEnd, to)) {
                    break;
                }
            } catch (RespProtocolException broken) {
                stop(applier, buffer, reportedTo, completeEnd);
                throw broken;
            }
            if (runEnd >= prefetchedTo) {
                prefetchedTo = applier.prefetchRequests(buffer, runEnd, to);
            }
            int start = runEnd;
            runEnd += parser.consumed();
            After after = applier.run(parser.request());
            if (after == After.STOP) {
                stop(applier, buffer, reportedTo, completeEnd);
                return -1;
            }
            if (parser.request().hasOffHeap()) {
                boolean shouldContinue =
                        completeEnd == reportedTo || reportApplied(applier, buffer, reportedTo, completeEnd - reportedTo);
                setAside.append(buffer, completeEnd, start - completeEnd);
                if (!shouldContinue || !passOffHeapRequest(applier, after)) {
                    reset();
                    return -1;
                }
                parser.releaseRequest();
                reportedTo = runEnd;
                completeEnd = runEnd;
                continue;
            }
            if (after != After.OPEN) {
                completeEnd = runEnd;
            }
            if (after == After.COMPLETE_REPORT_NOW || after == After.OUT_OF_BAND) {
                boolean shouldContinue =
                        start == reportedTo || reportApplied(applier, buffer, reportedTo, start - reportedTo);
                if (!shouldContinue
                        || (after == After.COMPLETE_REPORT_NOW
                                && !applier.appliedAlone(buffer, start, completeEnd - start))) {
                    reset();
                    return -1;
                }
                reportedTo = completeEnd;
            }
        }
        if (completeEnd > reportedTo && !reportApplied(applier, buffer, reportedTo, completeEnd - reportedTo)) {
            reset();
            return -1;
        }
        return completeEnd;
    }

    /// Reports a request with off-heap arguments as applied, or buffers it if a transaction is open. Its bytes are
    /// not contiguous in the input buffer.
    ///
    /// @return false if processing must stop
    private boolean passOffHeapRequest(Applier applier, After after) {
        Request request = parser.request();
        return switch (after) {
            case OPEN, COMPLETE -> {
                request.writeWireBytes(setAside);
                yield after == After.OPEN || reportApplied(applier, kept, 0, 0);
            }
            case COMPLETE_REPORT_NOW -> {
                byte[] copy = request.onHeap().buffer();
                yield applier.appliedAlone(copy, 0, copy.length);
            }
            case OUT_OF_BAND -> true;
            case STOP -> false;
        };
    }

    /// Stops executing, but first reports the requests that have run. Otherwise they would be applied again after a
    /// reconnect.
    private void stop(Applier applier, byte[] buffer, int reportedTo, int completeEnd) {
        if (completeEnd > reportedTo) {
            boolean _ = reportApplied(applier, buffer, reportedTo, completeEnd - reportedTo);
        }
        reset();
    }

    private void keep(byte[] bytes, int from, int to, int alreadyRun) {
        if (from < to) {
            kept = Arrays.copyOfRange(bytes, from, to);
            keptLength = to - from;
            runLength = alreadyRun;
        }
    }

    private void append(byte[] bytes, int from, int to) {
        int count = to - from;
        long needed = (long) keptLength + count;
        if (setAside.heapBytes() + needed > MAX_KEPT_BYTES) {
            throw new RespProtocolException("a request or transaction of more than " + MAX_KEPT_BYTES + " bytes");
        }
        if (needed > kept.length) {
            long missing = parser.bytesMissing(keptLength - runLength);
            // Double the buffer, but cap it at a large argument's length plus some slack for the input after it.
            long wanted = Math.min(
                    kept.length * 2L,
                    keptLength + missing + Math.max(KEPT_BUFFER_BYTES / 2, keptLength / GROWTH_DIVISOR));
            if (wanted > KEPT_BUFFER_BYTES) {
                reserveHeap.accept(wanted);
            }
            kept = Arrays.copyOf(kept, (int) Math.min(MAX_KEPT_BYTES, Math.max(needed, wanted)));
        }
        System.arraycopy(bytes, from, kept, keptLength, count);
        keptLength = (int) needed;
    }
}
