package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// BF.EXISTS, BF.MEXISTS, BF.CARD, BF.INFO and BF.DEBUG.
final class QueryCommands {
    // BF.INFO reports the size that the filter has in Redis, where these are the sizes of its structs.
    private static final int REDIS_FILTER_BYTES = 32;
    private static final int REDIS_SUB_FILTER_BYTES = 64;

    /// The fields of BF.INFO. Their names are the keywords that select them.
    private enum Field {
        CAPACITY("Capacity"),
        SIZE("Size"),
        FILTERS("Number of filters"),
        ITEMS("Number of items inserted"),
        EXPANSION("Expansion rate");

        private final String label;

        Field(String label) {
            this.label = label;
        }
    }

    private QueryCommands() {}

    static void exists(Invocation in) {
        in.reply().bool(contains(in, filterOrNull(in), 2));
    }

    static void existMany(Invocation in) {
        FilterReader filter = filterOrNull(in);
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            in.reply().bool(contains(in, filter, i));
        }
    }

    /// As in Redis, a key of another type contains no items.
    private static @Nullable FilterReader filterOrNull(Invocation in) {
        StoredKey key = in.lookupRead(1);
        return key != null && key.isCollection() && in.database().collection(key) instanceof BloomFilter filter
                ? filter.reader()
                : null;
    }

    private static boolean contains(Invocation in, @Nullable FilterReader filter, int item) {
        if (filter == null) {
            return false;
        }
        in.spend(filter.count());
        return filter.contains(ItemHash.of(in.request(), item));
    }

    static void cardinality(Invocation in) {
        BloomFilter filter = FilterLookup.optional(in, in.lookupRead(1));
        in.reply().integer(filter == null ? 0 : filter.reader().header().items());
    }

    static void info(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        FilterHeader header = FilterLookup.forRead(in).header();
        List<Field> fields = Arrays.stream(Field.values())
                .filter(field -> in.count() == 2 || in.is(2, Ascii.lowerCase(field.name())))
                .toList();
        if (fields.isEmpty()) {
            throw new ErrorReply("Invalid information value");
        }
        RespWriter reply = in.reply();
        if (fields.size() == 1 && reply.protocol() == 2) {
            reply.array(1);
            writeValue(reply, header, fields.getFirst());
            return;
        }
        reply.map(fields.size());
        for (Field field : fields) {
            reply.simple(field.label);
            writeValue(reply, header, field);
        }
    }

    private static void writeValue(RespWriter reply, FilterHeader header, Field field) {
        if (field == Field.EXPANSION && !header.scales()) {
            reply.nil();
            return;
        }
        long subFilters = header.subFilters().size();
        reply.integer(
                switch (field) {
                    case CAPACITY -> header.capacity();
                    case SIZE -> REDIS_FILTER_BYTES + subFilters * REDIS_SUB_FILTER_BYTES + header.bitmapBytes();
                    case FILTERS -> subFilters;
                    case ITEMS -> header.items();
                    case EXPANSION -> header.expansion();
                });
    }

    static void debug(Invocation in) {
        if (in.count() != 2) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        FilterHeader header = FilterLookup.forRead(in).header();
        in.reply().array(1 + header.subFilters().size());
        in.reply().bulk("size:" + header.items());
        for (FilterHeader.SubFilter each : header.subFilters()) {
            Shape shape = each.shape();
            in.reply()
                    .bulk("bytes:" + shape.bytes() + " bits:" + shape.bits() + " hashes:" + shape.hashes()
                            + " hashwidth:64 capacity:" + shape.capacity() + " size:" + each.items() + " ratio:"
                            + FloatText.roundedForm(shape.errorRate()));
        }
    }
}
