package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ElementSize;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The commands between MULTI and EXEC.
public final class Transaction {

    /// The heap for [#specs] is checked each time that it has grown by this many runs.
    private static final int SPECS_PER_CHECK = 1 << 16;

    private final BufferMemory memory;
    private final RequestQueue requests;

    /// One for each run of the same command. A single write can replicate as a million such commands, and a full
    /// replica or an AOF replay must not need heap for each.
    private final List<CommandSpec> specs = new ArrayList<>();

    /// The commands that begin a run.
    private final BitSet runStarts = new BitSet();

    private int size;
    private boolean isAborted;
    private long argumentBytes;
    private boolean hasUnboundedCommand;
    private long addedBytes;
    private long largestElementBytes;
    private int anyOf;
    private int allOf = -1;

    /// @param budget counts the memory of the queued commands until [#release] is called
    public Transaction(QueryBufferBudget budget) {
        this.memory = budget.memory();
        this.requests = new RequestQueue(budget);
    }

    /// Queues a command to run at EXEC.
    ///
    /// @throws ErrorReply there is no memory for it
    @SuppressWarnings("ReferenceEquality") // each command has one spec
    public void queue(CommandSpec spec, Request request) {
        if (!isAborted) {
            boolean startsRun = specs.isEmpty() || specs.getLast() != spec;
            if (startsRun) {
                reserveSpecs();
            }
            requests.add(request);
            argumentBytes += request.argumentBytes();
            if (startsRun) {
                specs.add(spec);
                runStarts.set(size);
            }
        }
        size++;
        anyOf |= spec.flagBits();
        allOf &= spec.flagBits();
        addedBytes += spec.has(CommandFlag.DENYOOM) ? request.argumentBytes() : 0;
        if (request.argumentBytes() >= SharedBytes.MIN_BYTES && spec.has(CommandFlag.DENYOOM)) {
            largestElementBytes = Math.max(largestElementBytes, ElementSize.of(spec, request));
        }
        hasUnboundedCommand |= !needsLittleMemory(spec);
    }

    private void reserveSpecs() {
        if ((specs.size() + 1) % SPECS_PER_CHECK == 0 && !memory.reserveHeap((long) Long.BYTES * specs.size())) {
            throw ErrorReply.noMemory("the commands of this transaction");
        }
    }

    private static boolean needsLittleMemory(CommandSpec spec) {
        return spec.has(CommandFlag.FAST)
                || spec.name().equals("set")
                || spec.name().equals("del");
    }

    /// Whether the transaction is large, or has a command whose memory depends on the stored data.
    public boolean mayNeedMuchMemory() {
        return hasUnboundedCommand || argumentBytes >= SharedBytes.MIN_BYTES;
    }

    /// Releases the queued requests when the transaction is executed or discarded.
    public void release() {
        requests.clear();
    }

    /// The total size of the queued commands' arguments.
    public long argumentBytes() {
        return argumentBytes;
    }

    /// The size of the arguments that the commands may add to the data set.
    public long addedBytes() {
        return addedBytes;
    }

    /// The largest collection element that the commands store; 0 if all requests are small.
    public long largestElementBytes() {
        return largestElementBytes;
    }

    /// The queued commands, with only one of each run of the same command.
    public List<CommandSpec> specs() {
        return specs;
    }

    public int size() {
        return size;
    }

    /// The heap that visiting the commands needs.
    public long heapBytesToRun() {
        return requests.heapBytesToVisit();
    }

    /// Visits the commands in order, up to one that failed to queue. A request is valid only during its visit.
    public void forEach(BiConsumer<CommandSpec, Request> visitor) {
        requests.forEach(withSpec(visitor));
    }

    /// Like [#forEach], but frees the commands on the way, once `mayRunAgain` is false.
    public void drain(BooleanSupplier mayRunAgain, BiConsumer<CommandSpec, Request> visitor) {
        requests.drain(mayRunAgain, withSpec(visitor));
    }

    private Consumer<Request> withSpec(BiConsumer<CommandSpec, Request> visitor) {
        return new Consumer<>() {
            private int index;
            private int run = -1;

            @Override
            public void accept(Request request) {
                run += runStarts.get(index++) ? 1 : 0;
                visitor.accept(specs.get(run), request);
            }
        };
    }

    /// Whether a command failed to queue, which makes EXEC abort.
    public boolean isAborted() {
        return isAborted;
    }

    public void markAborted() {
        isAborted = true;
    }

    /// Whether one of the commands has the flag.
    public boolean has(CommandFlag flag) {
        return (anyOf & flag.bit()) != 0;
    }

    /// Whether any queued command lacks the flag.
    public boolean lacks(CommandFlag flag) {
        return (allOf & flag.bit()) == 0;
    }
}
