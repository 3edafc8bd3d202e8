package io.redisreplicaset.datanode.command.family.sortedsets;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.RangeBound;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.Arrays;

/// A parsed sorted set range: by rank, score or lexicographic order, with an optional LIMIT.
///
/// @param first the lower bound of a score or lex range
/// @param last the upper bound of a score or lex range
/// @param start the first rank; negative counts from the end
/// @param end the last rank
/// @param offset the LIMIT offset
/// @param max the LIMIT count; negative for all
record RangeQuery(
        Kind kind,
        boolean isReversed,
        boolean showsScores,
        RangeBound first,
        RangeBound last,
        long start,
        long end,
        long offset,
        long max) {
    /// Whether a sorted set range is given by rank, by score (BYSCORE) or lexicographically (BYLEX).
    enum Kind {
        /// The request's options choose the range type, as in ZRANGE: BYSCORE, BYLEX, or by rank if neither is given.
        ANY,
        POSITIONS,
        SCORES,
        MEMBERS
    }

    private static final RangeBound UNUSED_BOUND = new RangeBound.AtEnd(false);

    /// Parses the range's bounds and options from the request.
    ///
    /// @param firstEnd the argument index of the first bound; the second bound and the options follow
    /// @throws ErrorReply if a bound or option is invalid
    static RangeQuery parse(Invocation in, int firstEnd, Kind given, boolean reversed, boolean isStored) {
        Kind kind = given;
        boolean isReversed = reversed;
        boolean showsScores = false;
        long offset = 0;
        long max = -1;
        for (int i = firstEnd + 2; i < in.count(); i++) {
            if (in.is(i, "withscores") && !isStored) {
                showsScores = true;
            } else if (in.is(i, "limit") && i + 2 < in.count()) {
                offset = in.longArgument(i + 1);
                max = in.longArgument(i + 2);
                i += 2;
            } else if (given == Kind.ANY && in.is(i, "rev")) {
                isReversed = true;
            } else if (given == Kind.ANY && kind == Kind.ANY && in.is(i, "bylex")) {
                kind = Kind.MEMBERS;
            } else if (given == Kind.ANY && kind == Kind.ANY && in.is(i, "byscore")) {
                kind = Kind.SCORES;
            } else {
                throw ErrorReply.syntax();
            }
        }
        if (kind == Kind.ANY) {
            kind = Kind.POSITIONS;
        }
        if (max != -1 && kind == Kind.POSITIONS) {
            throw new ErrorReply(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (showsScores && kind == Kind.MEMBERS) {
            throw new ErrorReply("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        if (kind == Kind.POSITIONS) {
            return new RangeQuery(
                    kind,
                    isReversed,
                    showsScores,
                    UNUSED_BOUND,
                    UNUSED_BOUND,
                    in.longArgument(firstEnd),
                    in.longArgument(firstEnd + 1),
                    offset,
                    max);
        }
        int lower = isReversed ? firstEnd + 1 : firstEnd;
        int upper = isReversed ? firstEnd : firstEnd + 1;
        boolean isByScore = kind == Kind.SCORES;
        RangeBound first = isByScore ? score(in.bytes(lower), false) : member(in.bytes(lower), false);
        RangeBound last = isByScore ? score(in.bytes(upper), true) : member(in.bytes(upper), true);
        return new RangeQuery(kind, isReversed, showsScores, first, last, 0, 0, offset, max);
    }

    /// Parses the `min` or `max` of a score range. A `(` prefix makes it exclusive.
    ///
    /// @param isUpper true for `max`. An inclusive `max` is placed after the members with that score, to include
    ///     them
    private static RangeBound score(byte[] text, boolean isUpper) {
        boolean isOutside = text.length > 0 && text[0] == '(';
        int from = isOutside ? 1 : 0;
        // An empty string parses as 0, as in Redis.
        double score = text.length == from ? 0 : FloatText.parse(text, from, text.length - from);
        if (Double.isNaN(score)) {
            throw SortedSetRanges.notScores();
        }
        return new RangeBound.OfScore(score, isOutside != isUpper);
    }

    private static RangeBound member(byte[] text, boolean isUpper) {
        char kind = text.length == 0 ? ' ' : (char) text[0];
        boolean isSingleByte = text.length == 1;
        if (isSingleByte && (kind == '-' || kind == '+')) {
            return new RangeBound.AtEnd(kind == '+');
        }
        if (kind != '(' && kind != '[') {
            throw new ErrorReply("ERR min or max not valid string range item");
        }
        return new RangeBound.OfMember(Arrays.copyOfRange(text, 1, text.length), kind == '(' != isUpper);
    }

    /// A range of ranks, with `from` inclusive and `to` exclusive.
    record Positions(long from, long to, boolean isReversed) {
        long size() {
            return Math.max(0, to - from);
        }

        void forEach(SortedSetValue set, SortedSetValue.Visitor visitor) {
            if (size() > 0 && isReversed) {
                set.forEachBackwards(to, from, visitor);
            } else if (size() > 0) {
                set.forEach(from, to, visitor);
            }
        }
    }

    Positions positions(SortedSetValue set) {
        long size = set.size();
        if (kind == Kind.POSITIONS) {
            long from = Math.clamp(start < 0 ? size + start : start, 0, size);
            long to = Math.clamp(end < 0 ? size + end : end, -1, size - 1) + 1;
            return isReversed ? new Positions(size - to, size - from, true) : new Positions(from, to, false);
        }
        long from = set.positionOf(first);
        long to = set.positionOf(last);
        if (offset < 0 || offset >= to - from) {
            return new Positions(0, 0, isReversed);
        }
        if (isReversed) {
            to -= offset;
            from = max < 0 ? from : Math.max(from, to - max);
        } else {
            from += offset;
            to = max < 0 ? to : from + Math.min(to - from, max);
        }
        return new Positions(from, to, isReversed);
    }
}
