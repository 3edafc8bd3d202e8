package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// BF.RESERVE, BF.ADD, BF.MADD and BF.INSERT.
final class AddCommands {
    private static final byte[] MADD = "BF.MADD".getBytes(StandardCharsets.US_ASCII);

    private AddCommands() {}

    static void reserve(Invocation in) {
        FilterDefaults defaults = FilterDefaults.of(in);
        FilterOptions options = FilterOptions.ofReserve(in.request(), defaults);
        if (FilterLookup.optional(in, in.lookupWrite(1)) != null) {
            throw new ErrorReply("ERR item exists");
        }
        FilterHeader header = options.header(defaults);
        FilterAllocation.store(in, FilterAllocation.allocate(in, header, 0));
        in.propagateInstead(FilterChunks.creation(in.bytes(1), header));
        in.reply().ok();
    }

    static void add(Invocation in) {
        Insertion.Outcome outcome = insert(in, FilterOptions.none(in.request())).getFirst();
        String error = errorOf(outcome);
        // Redis replicates an item that it has refused, so that is no failure of the stream.
        if (error != null && !in.client().isUpstream()) {
            throw new ErrorReply(error);
        }
        in.reply().bool(outcome == Insertion.Outcome.ADDED);
    }

    static void addMany(Invocation in) {
        reply(in, insert(in, FilterOptions.none(in.request())));
    }

    static void insert(Invocation in) {
        reply(in, insert(in, FilterOptions.ofInsert(in.request())));
    }

    private static List<Insertion.Outcome> insert(Invocation in, FilterOptions options) {
        BloomFilter filter = FilterLookup.optional(in, in.lookupWrite(1));
        if (filter == null) {
            return insertIntoNew(in, options);
        }
        List<Insertion.Outcome> outcomes = Insertion.run(in, filter, options.firstItem());
        if (outcomes.contains(Insertion.Outcome.ADDED)) {
            in.touched(1);
            in.changed();
        }
        return outcomes;
    }

    private static List<Insertion.Outcome> insertIntoNew(Invocation in, FilterOptions options) {
        if (!options.mayCreate()) {
            throw FilterLookup.notFound();
        }
        FilterHeader header = options.header(FilterDefaults.of(in));
        BloomFilter filter = FilterAllocation.allocate(in, header, 0);
        List<Insertion.Outcome> outcomes;
        try {
            outcomes = Insertion.run(in, filter, options.firstItem());
        } catch (MemoryRefusedException | ErrorReply refused) {
            filter.discard();
            throw refused;
        }
        FilterAllocation.store(in, filter);
        in.propagateInstead(FilterChunks.creation(in.bytes(1), header));
        in.propagateWithHead(new byte[][] {MADD, in.bytes(1)}, options.firstItem());
        return outcomes;
    }

    private static void reply(Invocation in, List<Insertion.Outcome> outcomes) {
        in.reply().array(outcomes.size());
        for (Insertion.Outcome outcome : outcomes) {
            String error = errorOf(outcome);
            if (error == null) {
                in.reply().bool(outcome == Insertion.Outcome.ADDED);
            } else {
                in.reply().error(error);
            }
        }
    }

    private static @Nullable String errorOf(Insertion.Outcome outcome) {
        return switch (outcome) {
            case PRESENT, ADDED -> null;
            case FULL -> "ERR non scaling filter is full";
            case CANNOT_GROW -> "ERR problem inserting into filter";
        };
    }
}
