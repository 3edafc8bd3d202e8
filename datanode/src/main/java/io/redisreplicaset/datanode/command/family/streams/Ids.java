package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.StreamId;
import org.jspecify.annotations.Nullable;

/// Parses and formats stream IDs.
final class Ids {
    private Ids() {}

    static ErrorReply invalid() {
        return new ErrorReply("ERR Invalid stream ID specified as stream command argument");
    }

    static byte[] bytes(StreamId id) {
        if (id.millis() < 0 || id.sequence() < 0) {
            return Ascii.bytes(id.toString()); // ID parts are unsigned, and toString() prints them that way
        }
        byte[] text = new byte[DecimalText.length(id.millis()) + 1 + DecimalText.length(id.sequence())];
        int dash = DecimalText.write(id.millis(), text, 0);
        text[dash] = '-';
        DecimalText.write(id.sequence(), text, dash + 1);
        return text;
    }

    /// Parses a stream ID: `milliseconds-sequence`, or just milliseconds for sequence 0.
    static StreamId parseStrict(Invocation in, int index) {
        return parseStrict(in.text(index), 0);
    }

    private static StreamId parseStrict(String text, long missingSequence) {
        StreamId id = parse(text, missingSequence);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /// Parses a stream ID of the form `millis-sequence` or `millis`.
    ///
    /// @param missingSequence the sequence number to use if the text has none
    /// @return null if the text is not a valid stream ID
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

    /// Parses a stream ID, or `-` or `+` for the minimum or maximum ID.
    static StreamId any(Invocation in, int index, long missingSequence) {
        return switch (in.text(index)) {
            case "-" -> StreamId.FIRST;
            case "+" -> StreamId.LAST;
            default -> parseStrict(in.text(index), missingSequence);
        };
    }

    private static boolean isExclusive(Invocation in, int index) {
        return in.request().length(index) > 1 && in.text(index).startsWith("(");
    }

    /// Parses the start of a range; a `(` prefix makes it exclusive.
    static StreamId from(Invocation in, int index) {
        if (!isExclusive(in, index)) {
            return any(in, index, 0);
        }
        StreamId before = parseStrict(in.text(index).substring(1), 0);
        if (before.equals(StreamId.LAST)) {
            throw new ErrorReply("ERR invalid start ID for the interval");
        }
        return before.next();
    }

    /// Parses the end of a range; a `(` prefix makes it exclusive.
    static StreamId to(Invocation in, int index) {
        if (!isExclusive(in, index)) {
            return any(in, index, -1);
        }
        StreamId behind = parseStrict(in.text(index).substring(1), -1);
        if (behind.equals(StreamId.FIRST)) {
            throw new ErrorReply("ERR invalid end ID for the interval");
        }
        return behind.previous();
    }
}
