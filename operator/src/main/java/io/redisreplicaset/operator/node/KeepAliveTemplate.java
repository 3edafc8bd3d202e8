package io.redisreplicaset.operator.node;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The bytes of a data node's keep-alive push, with gaps for its counters: the offsets, ages and memory use that
/// differ in every push. A push that matches reports nothing new, so it need not be parsed. Immutable.
///
/// Any other difference is a mismatch, even in a field that this release does not know. So is a counter that
/// becomes or stops being negative, since -1 stands for "never".
public final class KeepAliveTemplate {
    private static final String HEADER = "*3\r\n$10\r\nreplicaset\r\n$5\r\nalive\r\n";
    private static final Set<String> COUNTER_FIELDS =
            Set.of("offset", "committedOffset", "heardMasterMs", "servingMs", "usedMemory", "backlogSeconds");

    // The positions of the counters in the rows of `replicas` and `peers`.
    private static final int REPLICA_OFFSET = 2;
    private static final int PEER_HEARD = 4;

    /// The push without the digits of its counters.
    private final byte[] fixed;

    /// For each counter, its position in [#fixed].
    private final int[] gaps;

    /// For each counter, the largest value that matches.
    private final long[] limits;

    /// @param status the status map of a keep-alive push
    /// @param maxHeardMillis a push does not match if a peer's last heartbeat is older than this
    public KeepAliveTemplate(RespReply status, long maxHeardMillis) {
        Encoder encoder = new Encoder(maxHeardMillis);
        write(encoder.fixed, HEADER);
        encoder.encode(status, "", 0);
        fixed = encoder.fixed.toByteArray();
        gaps = encoder.gaps.build().toArray();
        limits = encoder.limits.build().toArray();
    }

    /// Whether a push of this size can arrive in one read. Otherwise nothing matches, and the template only takes
    /// memory.
    public boolean fitsOneRead() {
        return fixed.length < RespReader.MAX_BUFFER_BYTES;
    }

    /// Returns the counters if the bytes from `from` to `to` are exactly one matching push.
    public Optional<long[]> match(byte[] input, int from, int to) {
        long[] counters = new long[gaps.length];
        int position = from;
        int compared = 0;
        for (int i = 0; i < gaps.length; i++) {
            int digits = position + gaps[i] - compared;
            if (digits > to || !Arrays.equals(input, position, digits, fixed, compared, gaps[i])) {
                return Optional.empty();
            }
            compared = gaps[i];
            for (position = digits; position < to && input[position] >= '0' && input[position] <= '9'; position++) {
                counters[i] = counters[i] * 10 + (input[position] - '0');
            }
            if (position == digits || position - digits > RespReader.SAFE_DIGITS || counters[i] > limits[i]) {
                return Optional.empty();
            }
        }
        return Arrays.equals(input, position, to, fixed, compared, fixed.length)
                ? Optional.of(counters)
                : Optional.empty();
    }

    /// Returns the status map of the push for which [#match] returned these counters.
    public RespReply status(long[] counters) {
        var status = new ByteArrayOutputStream(fixed.length + gaps.length * RespReader.SAFE_DIGITS);
        int copied = HEADER.length();
        for (int i = 0; i < gaps.length; i++) {
            status.write(fixed, copied, gaps[i] - copied);
            write(status, Long.toString(counters[i]));
            copied = gaps[i];
        }
        status.write(fixed, copied, fixed.length - copied);
        try {
            return new RespReader(new ByteArrayInputStream(status.toByteArray())).read();
        } catch (IOException invalid) {
            throw new IllegalStateException("a keep-alive template is not valid RESP", invalid);
        }
    }

    private static void write(ByteArrayOutputStream out, String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static final class Encoder {
        final ByteArrayOutputStream fixed = new ByteArrayOutputStream();
        final IntStream.Builder gaps = IntStream.builder();
        final LongStream.Builder limits = LongStream.builder();
        final long maxHeardMillis;

        Encoder(long maxHeardMillis) {
            this.maxHeardMillis = maxHeardMillis;
        }

        /// @param field the status field that contains `value`; empty for the map itself
        /// @param index the position of `value` in the array around it
        void encode(RespReply value, String field, int index) {
            switch (value) {
                case RespReply.Text(String text) -> line("+" + text);
                case RespReply.Failure(String error) -> line("-" + error);
                case RespReply.Absent _ -> line("$-1");
                case RespReply.Bulk(String text) ->
                    line("$" + text.getBytes(StandardCharsets.UTF_8).length + "\r\n" + text);
                case RespReply.IntegerReply(long number) -> integer(number, field, index);
                case RespReply.Sequence(List<RespReply> elements) -> {
                    line("*" + elements.size());
                    for (int i = 0; i < elements.size(); i++) {
                        encode(elements.get(i), field.isEmpty() ? fieldAt(elements, i) : field, i);
                    }
                }
            }
        }

        private static String fieldAt(List<RespReply> map, int index) {
            return map.get(index - index % 2) instanceof RespReply.Bulk(String name) ? name : "";
        }

        private void integer(long number, String field, int index) {
            boolean isHeard = field.equals("peers") && index == PEER_HEARD;
            boolean isCounter =
                    isHeard || COUNTER_FIELDS.contains(field) || (field.equals("replicas") && index == REPLICA_OFFSET);
            if (isCounter && number >= 0) {
                gaps.add(fixed.size() + 1);
                limits.add(isHeard ? maxHeardMillis : Long.MAX_VALUE);
                line(":");
            } else {
                line(":" + number);
            }
        }

        private void line(String text) {
            write(fixed, text + "\r\n");
        }
    }
}
