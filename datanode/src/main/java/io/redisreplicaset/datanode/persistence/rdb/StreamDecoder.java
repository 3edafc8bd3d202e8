package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.StreamId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Decodes the five RDB stream formats since Redis 5.0: see [StreamFormat]. The first lacks the first id, highest
/// deleted id and entries-added counter. The third adds a second timestamp per consumer. The fourth ends with a
/// [StreamProducersRecord]. The fifth ends each group with the ids of the pending entries that XNACK has released.
final class StreamDecoder extends ValueDecoder {
    private static final int ID_BYTES = 16;

    /// The sections of a serialized stream. Each is a fixed sequence of tokens.
    private enum Part {
        NODE_COUNT,
        NODE_ID,
        NODE,
        METADATA,
        GROUP_NAME,
        GROUP,
        PENDING,
        CONSUMERS,
        CONSUMER_NAME,
        CONSUMER,
        OWNED,
        RELEASED_COUNT,
        RELEASED
    }

    private final RdbVisitor visitor;
    private final boolean hasExtendedMetadata;
    private final boolean hasProducers;
    private final boolean hasReleased;
    private final StreamProducersRecord producers;
    private final Map<Part, List<Token>> tokens = new EnumMap<>(Part.class);
    private final long[] numbers = new long[9];
    private RdbVisitor.Stream sink = RdbVisitor.Stream.DISCARD;
    private Part part = Part.NODE_COUNT;
    private int taken;
    private byte[] string = {};
    private long nodes;
    private long groups;
    private long pending;
    private long consumers;
    private long owned;
    private long released;
    private boolean awaitsReleased;
    private boolean isInProducers;

    StreamDecoder(RdbVisitor visitor, RdbType type) {
        this.visitor = visitor;
        this.producers = new StreamProducersRecord(visitor);
        this.hasExtendedMetadata = type != RdbType.STREAM_LISTPACKS;
        this.hasReleased = type == RdbType.STREAM_LISTPACKS_5;
        this.hasProducers = hasReleased || type == RdbType.STREAM_LISTPACKS_4;
        boolean hasTwoTimes = hasProducers || type == RdbType.STREAM_LISTPACKS_3;
        tokens.put(Part.NODE_COUNT, List.of(Token.LENGTH));
        tokens.put(Part.METADATA, Collections.nCopies(hasExtendedMetadata ? 9 : 4, Token.LENGTH));
        tokens.put(Part.GROUP, Collections.nCopies(hasExtendedMetadata ? 4 : 3, Token.LENGTH));
        tokens.put(Part.PENDING, List.of(Token.FIXED_8, Token.FIXED_8, Token.FIXED_8, Token.LENGTH));
        tokens.put(Part.CONSUMERS, List.of(Token.LENGTH));
        List<Token> consumer = new ArrayList<>(Collections.nCopies(hasTwoTimes ? 2 : 1, Token.FIXED_8));
        consumer.add(Token.LENGTH);
        tokens.put(Part.CONSUMER, consumer);
        tokens.put(Part.OWNED, List.of(Token.FIXED_8, Token.FIXED_8));
        tokens.put(Part.RELEASED_COUNT, List.of(Token.LENGTH));
        tokens.put(Part.RELEASED, tokensOf(Part.OWNED));
    }

    @Override
    public Token begin() {
        isInProducers = false;
        return begin(Part.NODE_COUNT);
    }

    private Token begin(Part next) {
        part = next;
        taken = 0;
        return tokensOf(next).getFirst();
    }

    private List<Token> tokensOf(Part some) {
        return tokens.getOrDefault(some, List.of(Token.STRING));
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (isInProducers) {
            return producers.take(in);
        }
        List<Token> all = tokensOf(part);
        if (all.getFirst() == Token.STRING && part != Part.NODE) {
            string = in.string().copy();
        } else if (part != Part.NODE) {
            numbers[taken] = in.number();
        }
        taken++;
        return taken < all.size() ? all.get(taken) : finish(in);
    }

    /// Handles a completely read part of a Redis stream, such as a listpack or a consumer group header. Returns
    /// what to read next.
    private Token finish(RdbInput in) throws RdbFormatException {
        int last = taken - 1;
        switch (part) {
            case NODE_COUNT -> {
                nodes = count(numbers[0], in);
                sink = visitor.stream(database, key, expireAtMillis);
            }
            case NODE -> {
                StreamId base = nodeId(in);
                byte[] listpack = in.string().copy();
                if (!StreamNodeValidator.isValid(base, listpack)) {
                    throw new RdbFormatException(in.offset(), "a valid stream node", "a damaged one");
                }
                sink.node(base, listpack);
                nodes--;
            }
            case METADATA -> {
                groups = count(numbers[last], in);
                StreamId deleted = hasExtendedMetadata ? new StreamId(numbers[5], numbers[6]) : StreamId.FIRST;
                long added = hasExtendedMetadata ? numbers[7] : GroupReader.UNKNOWN;
                sink.metadata(numbers[0], new StreamId(numbers[1], numbers[2]), deleted, added);
            }
            case GROUP -> {
                groups--;
                awaitsReleased = hasReleased;
                pending = count(numbers[last], in);
                sink.group(string, new StreamId(numbers[0], numbers[1]), hasExtendedMetadata, numbers[2]);
            }
            case PENDING -> {
                pending--;
                sink.pending(rawId(), numbers[2], numbers[3]);
            }
            case CONSUMERS -> consumers = count(numbers[0], in);
            case CONSUMER -> {
                consumers--;
                owned = count(numbers[last], in);
                // As in Redis, the seen time stands in for the active time if the format has only one.
                sink.consumer(string, numbers[0], numbers[last - 1]);
            }
            case OWNED -> {
                owned--;
                sink.owns(rawId());
            }
            case RELEASED_COUNT -> {
                awaitsReleased = false;
                released = count(numbers[0], in);
            }
            case RELEASED -> {
                released--;
                sink.released(rawId());
            }
            case NODE_ID, GROUP_NAME, CONSUMER_NAME -> {
                // Keep the ID or name in `string` for now. It is passed on together with the node, group or consumer
                // that follows.
            }
        }
        return next();
    }

    private Token next() throws RdbFormatException {
        return switch (part) {
            case NODE_ID -> begin(Part.NODE);
            case GROUP_NAME -> begin(Part.GROUP);
            case CONSUMER_NAME -> begin(Part.CONSUMER);
            case NODE_COUNT, NODE -> begin(nodes > 0 ? Part.NODE_ID : Part.METADATA);
            case GROUP, PENDING -> begin(pending > 0 ? Part.PENDING : Part.CONSUMERS);
            case METADATA, CONSUMERS, CONSUMER, OWNED, RELEASED_COUNT, RELEASED -> {
                if (owned > 0) {
                    yield begin(Part.OWNED);
                }
                if (consumers > 0) {
                    yield begin(Part.CONSUMER_NAME);
                }
                if (awaitsReleased) {
                    yield begin(Part.RELEASED_COUNT);
                }
                if (released > 0) {
                    yield begin(Part.RELEASED);
                }
                if (groups > 0) {
                    yield begin(Part.GROUP_NAME);
                }
                sink.end();
                isInProducers = hasProducers;
                yield hasProducers ? producers.begin() : Token.END;
            }
        };
    }

    private static long count(long number, RdbInput in) throws RdbFormatException {
        CompactEncodingFormat.requireElements(number, in);
        return number;
    }

    private StreamId nodeId(RdbInput in) throws RdbFormatException {
        if (string.length != ID_BYTES) {
            throw new RdbFormatException(in.offset(), "an id of " + ID_BYTES + " bytes", string.length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.wrap(string);
        return new StreamId(bytes.getLong(), bytes.getLong());
    }

    /// Ids of pending entries are big-endian, unlike other fixed-size numbers.
    private StreamId rawId() {
        return new StreamId(Long.reverseBytes(numbers[0]), Long.reverseBytes(numbers[1]));
    }
}
