package io.redisreplicaset.datanode.command.streams;

import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.StreamId;
import org.jspecify.annotations.Nullable;

/// Ids of streams, as clients write them.
final class Ids {
    private Ids() {}

    static ErrorReply invalid() {
        return new ErrorReply("ERR Invalid stream ID specified as stream command argument");
    }

    static byte[] bytes(StreamId id) {
        if (id.millis() < 0 || id.sequence() < 0) {
            return Ascii.bytes(id.toString()); // they have no sign
        }
        byte[] text = new byte[DecimalText.length(id.millis()) + 1 + DecimalText.length(id.sequence())];
        int dash = DecimalText.write(id.millis(), text, 0);
        text[dash] = '-';
        DecimalText.write(id.sequence(), text, dash + 1);
        return text;
    }

    /// An id: `milliseconds-sequence`, or milliseconds alone for the first one of that time.
    static StreamId whole(Invocation in, int index) {
        return whole(in.text(index), 0);
    }

    private static StreamId whole(String text, long missingSequence) {
        StreamId id = parse(text, missingSequence);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /// @param missingSequence what stands for a sequence that is not there
    /// @return null where this is no id
    static @Nullable StreamId parse(String text, long missingSequence) {
        int dash = text.indexOf('-');
        String millis = dash < 0 ? text : text.substring(0, dash);
        String sequence = text.substring(dash + 1);
        if (!isNumber(millis) || !isNumber(sequence)) {
            return null;
        }
        try {
            return new StreamId(
                    Long.parseUnsignedLong(millis), dash < 0 ? missingSequence : Long.parseUnsignedLong(sequence));
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(letter -> letter >= '0' && letter <= '9');
    }

    /// An id, or `-` and `+` for the first and the last one that there can be.
    static StreamId any(Invocation in, int index, long missingSequence) {
        return switch (in.text(index)) {
            case "-" -> StreamId.FIRST;
            case "+" -> StreamId.LAST;
            default -> whole(in.text(index), missingSequence);
        };
    }

    private static boolean isExclusive(Invocation in, int index) {
        return in.request().length(index) > 1 && in.text(index).startsWith("(");
    }

    /// Where a range begins; `(` leaves out the id itself.
    static StreamId from(Invocation in, int index) {
        if (!isExclusive(in, index)) {
            return any(in, index, 0);
        }
        StreamId before = whole(in.text(index).substring(1), 0);
        if (before.equals(StreamId.LAST)) {
            throw new ErrorReply("ERR invalid start ID for the interval");
        }
        return before.next();
    }

    /// Where a range ends.
    static StreamId to(Invocation in, int index) {
        if (!isExclusive(in, index)) {
            return any(in, index, -1);
        }
        StreamId behind = whole(in.text(index).substring(1), -1);
        if (behind.equals(StreamId.FIRST)) {
            throw new ErrorReply("ERR invalid end ID for the interval");
        }
        return behind.previous();
    }
}
