package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.LookAheadParser;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.Arrays;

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
    public interface Applier {

        /// Runs one request.
        After run(Request request);

        /// Called, in order, with the raw bytes of the replicated commands that have been executed. A large
        /// transaction is passed in several calls after its EXEC.
        ///
        /// @return whether to continue; false if the replication link was closed
        boolean applied(byte[] bytes, int offset, int length);

        /// Called with the raw bytes of executed commands that are not in a single array. That happens for
        /// large transactions and large arguments.
        boolean applied(Chunks bytes);

        /// Called with the raw bytes of one executed command that needs its own callback
        /// ([After#COMPLETE_REPORT_NOW]). All earlier commands have already been passed to `applied`.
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
        /// The command has run outside a transaction. Pass it to `appliedAlone` before running the next one,
        /// instead of batching it with others.
        COMPLETE_REPORT_NOW,
        /// The command was a control message between master and replica, and does not count towards the
        /// replication offset. Valid only outside a transaction.
        OUT_OF_BAND,
        /// Stop processing the replication stream. The replication offset includes the earlier commands, but
        /// not this one.
        STOP
    }

    /// The most replication input that can be buffered while a command or transaction is incomplete. This is Java's
    /// maximum array length.
    private static final int MAX_KEPT_BYTES = Integer.MAX_VALUE - 8;

    /// A buffer above this size is shrunk once it is mostly unused.
    private static final int KEPT_BUFFER_BYTES = 1024 * 1024;

    /// A large buffer grows by at least 1/16.
    private static final int GROWTH_DIVISOR = 16;

    /// The size limit for a replicated argument. It is as high as possible, because the master may allow larger
    /// values than this node accepts from its own clients.
    private static final long MAX_BULK_BYTES = Integer.MAX_VALUE - 1024;

    private final RequestParser parser;
    private final LookAheadParser requests;
    private final BufferMemory memory;

    /// Buffers replication input that cannot be applied yet: a MULTI block that lacks its EXEC, and any partly
    /// received command.
    private byte[] kept = new byte[0];

    private int keptLength;

    /// The number of bytes at the start of the [#kept] buffer whose commands are already queued in an unfinished MULTI.
    private int runLength;

    private int runEnd;

    /// Holds the start of a large unfinished MULTI transaction in chunks. Leaving it in the [#kept] array would
    /// take three times its size whenever that array is doubled.
    private final Chunks setAside;

    /// @param memory holds large commands and transactions until they are complete
    public StreamReader(SharedBytes.Source largeArguments, BufferMemory memory, PrefetchHook hook) {
        this.memory = memory;
        setAside = new Chunks(memory);
        parser = new RequestParser(largeArguments);
        parser.limits(MAX_BULK_BYTES, true);
        requests = new LookAheadParser(parser, hook);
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

            setAside.append(kept, 0, runLength);
            discardPrefix(runLength);
            runLength = 0;
        }
    }

    /// Passes the raw bytes of executed commands to `applier`. If the start of a large transaction was buffered
    /// separately, that part goes first.
    private boolean reportApplied(Applier applier, byte[] buffer, int offset, int length) {
        boolean isLarge = length > KEPT_BUFFER_BYTES;
        if (isLarge) {
            setAside.append(buffer, offset, length);
        }
        boolean shouldContinue = setAside.isEmpty() || applier.applied(setAside);
        setAside.clear();
        return shouldContinue && (isLarge || length == 0 || applier.applied(buffer, offset, length));
    }

    private void discardPrefix(int reported) {
        System.arraycopy(kept, reported, kept, 0, keptLength - reported);
        keptLength -= reported;
        if (kept.length > KEPT_BUFFER_BYTES && keptLength < kept.length / 4) {
            kept = Arrays.copyOf(kept, keptLength);
        }
    }

    /// Executes the commands in `buffer[at, to)`, and passes their raw bytes to `applier`. The bytes from
    /// `reported` to `at` hold an unfinished transaction from an earlier call.
    ///
    /// @return the buffer position up to which commands are fully applied, or -1 if all input must be discarded
    private int run(byte[] buffer, int reported, int at, int to, Applier applier) {
        try {
            return runRequests(buffer, reported, at, to, applier);
        } finally {
            requests.endBatch();
        }
    }

    private int runRequests(byte[] buffer, int reported, int at, int to, Applier applier) {
        int reportedTo = reported;
        int completeEnd = reported;
        runEnd = at;
        while (runEnd < to) {
            Request request;
            try {
                request = requests.next(buffer, runEnd, to);
            } catch (RespProtocolException broken) {
                stop(applier, buffer, reportedTo, completeEnd);
                throw broken;
            }
            if (request == null) {
                break;
            }
            int start = runEnd;
            runEnd += requests.consumed();
            boolean wasOffHeap = request.hasOffHeap();
            After after = applier.run(request);
            if (after == After.STOP) {
                stop(applier, buffer, reportedTo, completeEnd);
                return -1;
            }
            if (wasOffHeap) {
                boolean shouldContinue = completeEnd == reportedTo
                        || reportApplied(applier, buffer, reportedTo, completeEnd - reportedTo);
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

    /// Passes an executed command with large arguments to `applier`. Those arguments are stored off-heap, so the
    /// command's bytes must be reassembled. Inside a transaction, they are held until EXEC.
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

    /// Stops processing the replication stream. Commands that have already run are first added to the replication
    /// offset, or they would run again after a reconnect.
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
            // Double the buffer, but do not grow it much beyond what the current argument needs. Leave some extra space
            // for the input that follows.
            long wanted = Math.min(
                    kept.length * 2L,
                    keptLength + missing + Math.max(KEPT_BUFFER_BYTES / 2, keptLength / GROWTH_DIVISOR));
            if (wanted > 2L * KEPT_BUFFER_BYTES && !memory.reserveHeap(wanted)) {
                throw new RespProtocolException("no memory for a request of " + needed + " bytes or more");
            }
            kept = Arrays.copyOf(kept, (int) Math.min(MAX_KEPT_BYTES, Math.max(needed, wanted)));
        }
        System.arraycopy(bytes, from, kept, keptLength, count);
        keptLength = (int) needed;
    }
}
