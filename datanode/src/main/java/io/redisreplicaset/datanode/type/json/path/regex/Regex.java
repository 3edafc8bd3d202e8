package io.redisreplicaset.datanode.type.json.path.regex;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.type.json.path.regex.Program.Accept;
import io.redisreplicaset.datanode.type.json.path.regex.Program.Check;
import io.redisreplicaset.datanode.type.json.path.regex.Program.Consume;
import io.redisreplicaset.datanode.type.json.path.regex.Program.Fork;
import io.redisreplicaset.datanode.type.json.path.regex.Program.State;
import java.util.List;
import java.util.function.LongConsumer;

/// A compiled pattern, with the working memory of its searches. It is for one thread.
public final class Regex {
    public static final int MAX_PATTERN_BYTES = 8 * 1024;

    /// The levels of groups, classes and repetitions. This bounds the recursion of the parser and the compiler.
    public static final int MAX_NESTING = 64;

    /// The states of the NFA. `x{n}` has `n` copies of the states of `x`.
    public static final int MAX_STATES = 20_000;

    /// Parsing takes about as long for each byte of a pattern as this many steps of a search.
    private static final int STEPS_PER_PATTERN_BYTE = 32;

    private static final int HEAP_BYTES_PER_STATE = 96;

    private static final Term NO_MATCH = new Term.OneOf(_ -> false, 1);

    private final List<State> states;
    private final int start;
    private final LongConsumer work;

    /// For each state, the last position at which it was reached. Positions count on from one search to the next.
    private final long[] reachedAt;

    /// The states to follow at this position.
    private int[] pending;

    /// The states to follow at the next position.
    private int[] following;

    private long position;

    private Regex(Program program, LongConsumer work) {
        this.states = program.states();
        this.start = program.start();
        this.work = work;
        this.reachedAt = new long[states.size()];
        // A state is followed once per position, and adds at most two others.
        this.pending = new int[2 * states.size() + 1];
        this.following = new int[pending.length];
    }

    /// Compiles a pattern in UTF-8. An invalid pattern matches nothing, as in Redis.
    ///
    /// @param work receives the steps of the compilation and of each search, and may throw to end them
    /// @throws RegexException the pattern is beyond a limit
    public static Regex compile(byte[] pattern, LongConsumer work) {
        requireLength(pattern.length);
        Program program = Program.of(parse(new String(pattern, UTF_8)));
        work.accept((long) STEPS_PER_PATTERN_BYTE * pattern.length
                + program.states().size());
        return new Regex(program, work);
    }

    /// @throws RegexException a pattern of this length is too long
    public static void requireLength(long patternBytes) {
        if (patternBytes > MAX_PATTERN_BYTES) {
            throw RegexException.unsupported("is longer than " + MAX_PATTERN_BYTES + " bytes");
        }
    }

    private static Term parse(String pattern) {
        try {
            return RegexParser.parse(pattern);
        } catch (RegexException e) {
            if (e.isInvalid()) {
                return NO_MATCH;
            }
            throw e;
        }
    }

    /// An estimate of the heap that this object holds.
    public long heapBytes() {
        return (long) HEAP_BYTES_PER_STATE * states.size();
    }

    /// Whether the pattern matches any part of `text`, which must be valid UTF-8.
    public boolean occursIn(byte[] text) {
        int before = Anchor.NONE;
        int count = 0;
        for (int at = 0; ; ) {
            int after = at < text.length ? text[at++] & 0xFF : Anchor.NONE;
            if (after >= 0xC0) {
                int moreBytes = Integer.numberOfLeadingZeros(~after << 24) - 1;
                after &= 0x3F >> moreBytes;
                for (int i = 0; i < moreBytes; i++) {
                    after = after << 6 | (text[at++] & 0x3F);
                }
            }
            pending[count] = start;
            count = advance(count + 1, before, after);
            if (count < 0 || after == Anchor.NONE) {
                return count < 0;
            }
            before = after;
        }
    }

    /// Follows the first `count` pending states over the code point `after`.
    ///
    /// @return the number of states that are pending then, or -1 if the pattern has matched
    private int advance(int count, int before, int after) {
        position++;
        int left = count;
        int survivors = 0;
        long steps = 0;
        boolean hasMatched = false;
        while (left > 0 && !hasMatched) {
            int index = pending[--left];
            if (reachedAt[index] == position) {
                continue;
            }
            reachedAt[index] = position;
            steps++;
            switch (states.get(index)) {
                case Accept _ -> hasMatched = true;
                case Fork fork -> {
                    pending[left++] = fork.first();
                    pending[left++] = fork.second();
                }
                case Check check -> {
                    if (check.anchor().holds(before, after)) {
                        pending[left++] = check.next();
                    }
                }
                case Consume consume -> {
                    steps += consume.term().cost() / 2;
                    if (after != Anchor.NONE && consume.term().set().test(after)) {
                        following[survivors++] = consume.next();
                    }
                }
            }
        }
        work.accept(steps);
        int[] spare = pending;
        pending = following;
        following = spare;
        return hasMatched ? -1 : survivors;
    }
}
