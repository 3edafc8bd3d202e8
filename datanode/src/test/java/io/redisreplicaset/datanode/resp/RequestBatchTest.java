package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestBatchTest {
    private final RequestBatch batch = new RequestBatch();

    @Test
    void agrees_with_the_request_parser_on_corrupted_input() {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        byte[] damage = Ascii.bytes("*$\r\n-+019x");
        for (int round = 0; round < 3000; round++) {
            byte[] input = randomRequests(random, 5);
            assertThat(compareWithParser(input, seed)).as("seed %s", seed).isEqualTo(5);
            input[random.nextInt(input.length)] = damage[random.nextInt(damage.length)];
            compareWithParser(input, seed);
            compareWithParser(Arrays.copyOf(input, random.nextInt(input.length)), seed);
        }
    }

    private static byte[] randomRequests(Random random, int count) {
        RespWriter requests = new RespWriter(64);
        for (int i = 0; i < count; i++) {
            byte[][] words = new byte[1 + random.nextInt(5)][];
            for (int word = 0; word < words.length; word++) {
                words[word] = new byte[random.nextInt(random.nextInt(50) == 0 ? 2000 : 13)];
                random.nextBytes(words[word]);
            }
            requests.request(words);
        }
        return requests.toBytes();
    }

    private int compareWithParser(byte[] input, long seed) {
        RequestParser parser = new RequestParser();
        batch.parse(input, 0, input.length);
        for (int i = 0; i < batch.size(); i++) {
            assertThat(parser.parse(input, i == 0 ? 0 : batch.end(i - 1), input.length))
                    .as("seed %s", seed)
                    .isTrue();
            assertThat(layout(batch.request(i))).as("seed %s", seed).isEqualTo(layout(parser.request()));
        }
        return batch.size();
    }

    private static List<Integer> layout(Request request) {
        List<Integer> numbers = new ArrayList<>(List.of(request.rawOffset(), request.rawLength()));
        for (int i = 0; i < request.count(); i++) {
            numbers.add(request.offset(i));
            numbers.add(request.length(i));
        }
        return numbers;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "*2\r",
                "*2\r\n",
                "GET key\r\n",
                "*2\r\n$3\r\nGET\r\n$3\r\nke",
                "*2\r\n$3\r\nGET\r\n$3\r\nkey\r",
                "*2\r\n:3\r\n",
                "*-1\r\n",
                "*0\r\n",
                "*1\r\n$04\r\nPING\r\n",
                "*1\r\n$4\r\nPING\n\n",
                "*2\r\n$3x\r\nGET\r\n$3\r\nkey\r\n",
                "*2\r\n$99999999999999999999\r\nGET\r\n"
            })
    void incomplete_and_unusual_requests_are_not_batched(String input) {
        assertThat(parse(input)).isZero();
    }

    @Test
    void limits_request_count_argument_count_and_argument_size() {
        assertThat(parse(requestOf(1).repeat(100))).isEqualTo(RequestBatch.MAX_REQUESTS);
        assertThat(parse(requestOf(RequestBatch.MAX_ARGUMENTS))).isOne();
        assertThat(parse(requestOf(RequestBatch.MAX_ARGUMENTS + 1))).isZero();
        assertThat(parse("*1\r\n$100000\r\n" + "x".repeat(100_000) + "\r\n")).isZero();
    }

    private static String requestOf(int arguments) {
        return "*" + arguments + "\r\n" + "$1\r\na\r\n".repeat(arguments);
    }

    private int parse(String input) {
        batch.parse(Ascii.bytes(input), 0, input.length());
        return batch.size();
    }
}
