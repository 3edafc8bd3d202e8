package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LookAheadParserTest {
    private final List<String> events = new ArrayList<>();

    private static String get(String key) {
        return "*2\r\n$3\r\nGET\r\n$" + key.length() + "\r\n" + key + "\r\n";
    }

    /// Records the key of each complete request, and returns the position after the last one.
    private int parse(LookAheadParser parser, byte[] input, int from, int to) {
        int at = from;
        for (Request request = parser.next(input, at, to); request != null; request = parser.next(input, at, to)) {
            events.add(request.text(1));
            at += parser.consumed();
        }
        return at;
    }

    @Test
    void input_that_is_cut_at_any_byte_gives_each_request_once() {
        List<String> keys = IntStream.range(0, 80).mapToObj(Integer::toString).toList();
        byte[] input = Ascii.bytes(keys.stream()
                .map(key -> key.equals("40") ? "GET 40\r\n" : get(key))
                .collect(Collectors.joining()));
        for (int cut = 0; cut <= input.length; cut++) {
            events.clear();
            LookAheadParser parser = new LookAheadParser(new RequestParser(), PrefetchHook.NONE);
            int at = parse(parser, input, 0, cut);
            assertThat(parse(parser, input, at, input.length)).isEqualTo(input.length);
            assertThat(events).as("cut at %d", cut).isEqualTo(keys);
        }
    }

    @Test
    void requests_are_prefetched_before_they_are_returned_and_the_hook_learns_of_the_end() {
        PrefetchHook twoAtOnce = new PrefetchHook() {
            @Override
            public int prefetch(RequestBatch batch, int first) {
                events.add("prefetch " + first);
                return Math.min(first + 2, batch.size());
            }

            @Override
            public void endBatch() {
                events.add("end");
            }
        };
        byte[] input = Ascii.bytes(get("a") + get("b") + get("c"));
        parse(new LookAheadParser(new RequestParser(), twoAtOnce), input, 0, input.length);
        assertThat(events).containsExactly("end", "prefetch 0", "a", "b", "prefetch 2", "c", "end");
    }
}
