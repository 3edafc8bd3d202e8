package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestPeekerTest {
    private final RequestPeeker peeker = new RequestPeeker();

    @Test
    void sees_the_arguments_of_each_request_that_the_parser_finds() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        RespWriter requests = new RespWriter();
        for (int i = 0; i < 500; i++) {
            byte[][] words = new byte[1 + random.nextInt(5)][];
            for (int word = 0; word < words.length; word++) {
                words[word] = new byte[random.nextInt(random.nextInt(20) == 0 ? 2000 : 20)];
                random.nextBytes(words[word]);
            }
            requests.request(words);
        }
        RequestParser parser = new RequestParser();
        int at = 0;
        for (int i = 0; i < 500; i++) {
            assertThat(parser.parse(requests.buffer(), at, requests.length())).isTrue();
            int next = peeker.next(requests.buffer(), at, requests.length());
            at += parser.consumed();
            assertThat(next).as("seed %s", seed).isEqualTo(at);
            assertThat(words(peeker.request())).as("seed %s", seed).isDeepEqualTo(words(parser.request()));
        }
    }

    private static byte[][] words(Request request) {
        return IntStream.range(0, request.count()).mapToObj(request::bytes).toArray(byte[][]::new);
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
                "*2\r\n$3x\r\nGET\r\n$3\r\nkey\r\n",
                "*2\r\n$99999999999999999999\r\nGET\r\n"
            })
    void leaves_what_is_not_whole_or_not_plain_to_the_parser(String bytes) {
        byte[] buffer = bytes.getBytes(StandardCharsets.US_ASCII);

        assertThat(peeker.next(buffer, 0, buffer.length)).isEqualTo(-1);
    }

    @Test
    void does_not_scan_a_request_of_very_many_arguments() {
        byte[] buffer = ("*5000\r\n" + "$1\r\na\r\n".repeat(5000)).getBytes(StandardCharsets.US_ASCII);

        assertThat(peeker.next(buffer, 0, buffer.length)).isEqualTo(-1);
    }
}
