package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.IdempotencyHeader;
import io.redisreplicaset.datanode.value.IdempotentId;
import io.redisreplicaset.datanode.value.StreamId;

/// Reads what Redis 8.6 and later append to a stream for `XADD … IDMP`, which detects repeated messages.
///
/// ```
///     duration, maximum size, producers, ( name, messages, ( message id, entry id )… )…, added, duplicates
/// ```
final class StreamProducersRecord implements RdbRecord {
    /// The header that Redis saves, with its default settings, for a stream that has never used IDMP.
    private static final IdempotencyHeader UNUSED = new IdempotencyHeader(100, 100, 0, 0);

    private enum Part {
        DURATION,
        MAX_SIZE,
        PRODUCERS,
        NAME,
        MESSAGES,
        MESSAGE_ID,
        ENTRY_MILLIS,
        ENTRY_SEQUENCE,
        ADDED,
        DUPLICATES
    }

    private final RdbVisitor visitor;
    private Part part = Part.DURATION;
    private long producers;
    private long messages;
    private IdempotencyHeader limits = UNUSED;
    private byte[] producer = {};
    private byte[] message = {};

    /// The first number of a pair, until the second arrives.
    private long first;

    StreamProducersRecord(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public Token begin() {
        return expect(Part.DURATION);
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        return switch (part) {
            case DURATION -> keepFirst(in, Part.MAX_SIZE);
            case MAX_SIZE -> {
                limits = new IdempotencyHeader(first, in.number(), 0, 0);
                if (!limits.isValid()) {
                    throw new RdbFormatException(in.offset(), "valid IDMP limits", first + " and " + in.number());
                }
                yield expect(Part.PRODUCERS);
            }
            case PRODUCERS -> {
                producers = in.number();
                CompactEncodingFormat.requireElements(producers, in);
                yield nextProducer();
            }
            case NAME -> {
                producer = in.string().copy();
                yield expect(Part.MESSAGES);
            }
            case MESSAGES -> {
                messages = in.number();
                CompactEncodingFormat.requireElements(messages, in);
                yield nextMessage();
            }
            case MESSAGE_ID -> {
                message = in.string().copy();
                yield expect(Part.ENTRY_MILLIS);
            }
            case ENTRY_MILLIS -> keepFirst(in, Part.ENTRY_SEQUENCE);
            case ENTRY_SEQUENCE -> {
                StreamId entry = new StreamId(first, in.number());
                visitor.idempotency(new IdempotencyRecord(limits, new IdempotentId(producer, message, entry)));
                yield nextMessage();
            }
            case ADDED -> keepFirst(in, Part.DUPLICATES);
            case DUPLICATES ->
                end(new IdempotencyHeader(limits.durationSeconds(), limits.maxSize(), first, in.number()));
        };
    }

    private Token keepFirst(RdbInput in, Part second) {
        first = in.number();
        return expect(second);
    }

    private Token end(IdempotencyHeader header) {
        if (!header.equals(UNUSED)) {
            visitor.idempotency(new IdempotencyRecord(header, null));
        }
        return Token.END;
    }

    private Token nextProducer() {
        return expect(producers-- > 0 ? Part.NAME : Part.ADDED);
    }

    private Token nextMessage() {
        return messages-- > 0 ? expect(Part.MESSAGE_ID) : nextProducer();
    }

    private Token expect(Part next) {
        part = next;
        return next == Part.NAME || next == Part.MESSAGE_ID ? Token.STRING : Token.LENGTH;
    }
}
