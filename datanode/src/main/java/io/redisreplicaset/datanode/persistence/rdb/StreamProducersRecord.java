package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Skips what Redis 8.6 and later append to a stream for `XADD … IDMP`, which detects repeated messages.
///
/// ```
///     duration, maximum size, producers, ( name, messages, ( message id, entry id )… )…, added, duplicates
/// ```
final class StreamProducersRecord implements RdbRecord {
    /// Redis's default for both the duration and the maximum size.
    private static final long DEFAULT_LIMIT = 100;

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

    private Part part = Part.DURATION;
    private long producers;
    private long messages;
    private boolean isUsed;

    /// Whether the last record differed from that of a stream which has never used the feature.
    boolean isUsed() {
        return isUsed;
    }

    @Override
    public Token begin() {
        isUsed = false;
        return expect(Part.DURATION);
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        return switch (part) {
            case DURATION, MAX_SIZE -> {
                isUsed |= in.number() != DEFAULT_LIMIT;
                yield expect(part == Part.DURATION ? Part.MAX_SIZE : Part.PRODUCERS);
            }
            case PRODUCERS -> {
                producers = in.number();
                CompactEncodingFormat.requireElements(producers, in);
                isUsed |= producers > 0;
                yield nextProducer();
            }
            case NAME -> expect(Part.MESSAGES);
            case MESSAGES -> {
                messages = in.number();
                CompactEncodingFormat.requireElements(messages, in);
                yield nextMessage();
            }
            case MESSAGE_ID -> expect(Part.ENTRY_MILLIS);
            case ENTRY_MILLIS -> expect(Part.ENTRY_SEQUENCE);
            case ENTRY_SEQUENCE -> nextMessage();
            case ADDED -> {
                isUsed |= in.number() != 0;
                yield expect(Part.DUPLICATES);
            }
            case DUPLICATES -> Token.END;
        };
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
