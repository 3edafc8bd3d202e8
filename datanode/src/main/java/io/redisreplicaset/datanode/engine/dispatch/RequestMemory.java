package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ElementSize;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.AtomicWork;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.Strings;
import io.redisreplicaset.datanode.resp.Request;

/// Reserves the memory that a request needs because of the size of its arguments, before its command runs.
final class RequestMemory {
    /// The heap of an argument's copy, besides its bytes.
    private static final int ARGUMENT_BYTES = 24;

    /// The index of `numkeys` in EVAL, EVALSHA and FCALL.
    private static final int SCRIPT_KEY_COUNT = 2;

    private final Reservations reservations;
    private final Keyspace keyspace;
    private final Propagation propagation;

    RequestMemory(Reservations reservations, Keyspace keyspace, Propagation propagation) {
        this.propagation = propagation;
        this.reservations = reservations;
        this.keyspace = keyspace;
    }

    /// Moves a request's off-heap arguments to the heap, unless the command can read them off-heap.
    ///
    /// @throws ErrorReply there was no memory to receive the request, or there is none to copy it
    void makeReadable(CommandSpec spec, Client client, Request request) {
        if (request.isTruncated()) {
            throw noMemoryFor(request);
        }
        if (spec.acceptsOffHeap(request)) {
            return;
        }
        long bytes = request.wireLength();
        boolean fits = bytes <= Strings.MAX_BYTES
                && (client.isUpstream()
                        ? reservations.reserveHeapForStream(bytes, heapForCopies(spec, request))
                        : reservations.reserveHeap(bytes));
        if (!fits) {
            throw noMemoryFor(request);
        }
        if (spec.has(CommandFlag.RUNS_SCRIPT)
                && client.transaction() == null
                && !client.isUpstream()
                && isLargeOnlyInArgv(request)) {
            request.moveToArrays();
        } else {
            request.moveToHeap();
        }
    }

    /// Whether a script's source, key count and keys are all in the request's buffer.
    private static boolean isLargeOnlyInArgv(Request request) {
        int smallCount = request.firstLargeIndex() - (SCRIPT_KEY_COUNT + 1);
        return smallCount >= 0 && request.isLong(SCRIPT_KEY_COUNT) && request.asLong(SCRIPT_KEY_COUNT) <= smallCount;
    }

    /// Checks that a transaction can be read and, as far as its arguments show, can finish.
    ///
    /// @throws ErrorReply there is no memory for it
    void reserve(Transaction transaction) {
        if ((transaction.heapBytesToRun() > SharedBytes.MIN_BYTES
                        && !reservations.reserveHeap(transaction.heapBytesToRun()))
                || (transaction.addedBytes() > SharedBytes.MIN_BYTES
                        && !reservations.mayAddAtomically(transaction.addedBytes()))
                || !mayStoreElement(transaction.largestElementBytes(), transaction.addedBytes())) {
            throw ErrorReply.noMemory("this transaction");
        }
    }

    /// Checks that the running script or transaction may go on with this command.
    ///
    /// @throws ErrorReply its changes have found no memory, or its first write would be in vain. A script that has
    ///     caught a refused read with `pcall` might otherwise delete what it could not read
    void requireMayContinue(CommandSpec spec, boolean isScript) {
        if (propagation.isOverdrawn()) {
            throw HeapBudget.tooManyChanges();
        }
        AtomicWork work = reservations.work();
        if (isScript
                && spec.has(CommandFlag.WRITE)
                && !work.hasWritten()
                && (work.hasLackedMemory() || !reservations.mayBeginScript())) {
            throw ErrorReply.noMemory("this script");
        }
    }

    /// Reserves the heap for copies of the arguments, and for a write also their size in the data set. That is all
    /// that most commands need. Even EXPIRE and RENAME allocate temporarily.
    ///
    /// @throws ErrorReply there is no memory for the command
    void reserve(CommandSpec spec, Client client, Request request) {
        boolean stores = spec.has(CommandFlag.WRITE) && !spec.has(CommandFlag.FREES_MEMORY);
        // The master had the memory for a replicated command, and refusing it would cost a full sync.
        if (request.heapBytes() > SharedBytes.MIN_BYTES
                && !reserveCopies(spec, request, stores)
                && !client.isUpstream()) {
            throw noMemoryFor(request);
        }
        if (spec.has(CommandFlag.WRITE) && !reserveData(request) && stores) {
            throw ErrorReply.memoryRefused();
        }
    }

    private boolean reserveCopies(CommandSpec spec, Request request, boolean stores) {
        if (stores && !mayStoreElement(ElementSize.of(spec, request), request.heapBytes())) {
            return false;
        }
        boolean replicates = spec.has(CommandFlag.WRITE) || spec.has(CommandFlag.PUBSUB);
        long wireBytes = Math.max(request.rawLength(), request.heapBytes());
        return reservations.reserveForCommand(
                heapForCopies(spec, request),
                stores ? request.heapBytes() : 0,
                replicates ? propagation.copies() * wireBytes : 0);
    }

    private boolean mayStoreElement(long elementBytes, long addedBytes) {
        return elementBytes < SharedBytes.MIN_BYTES || reservations.mayStoreElement(elementBytes, addedBytes);
    }

    private static long heapForCopies(CommandSpec spec, Request request) {
        if (!spec.copiesArguments()) {
            return 0;
        }
        long all = request.argumentBytes() + (long) request.count() * ARGUMENT_BYTES;
        return all + (spec.has(CommandFlag.PUBSUB) ? request.argumentBytes() : ElementSize.of(spec, request));
    }

    private boolean reserveData(Request request) {
        if (request.hasOffHeap()) {
            return reservations.isWithinCeiling(request.argumentBytes())
                    && keyspace.prepare(request.heapBytes(), request.count());
        }
        int last = request.count() - 1;
        int bytes = request.offset(last) + request.length(last) - request.offset(0);
        return keyspace.prepare(bytes, request.count());
    }

    private static ErrorReply noMemoryFor(Request request) {
        return ErrorReply.noMemory("a request of " + request.argumentBytes() + " bytes");
    }
}
