package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestScannerTest {
    private static final String START = "*4\r\n$4\r\nMSET\r\n$0\r\n\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"*0\r\n", "*1\r\n$4\r\nPING\r\n", START + "$12\r\n*9\r\n$9\r\n\r\nab\r\n$1\r\n$\r\n"})
    void a_request_ends_with_its_last_byte_however_it_is_split(String request) {
        for (int split = 0; split < request.length(); split++) {
            assertThat(awaitsMoreAfter(request.substring(0, split))).isTrue();
            assertThat(awaitsMoreAfter(request.substring(0, split), request.substring(split)))
                    .isFalse();
        }
        assertThat(awaitsMoreAfter(request + START)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"+", "$-", "$\r", "$1x", "$12345678901", "*1"})
    void a_malformed_header_is_left_to_the_parser(String header) {
        assertThat(awaitsMoreAfter(START, header)).isFalse();
    }

    @Test
    void a_large_argument_is_left_to_the_parser_once_that_can_divert_it() {
        String start = START + "$5000000\r\n" + "x".repeat(Request.MAX_TEXT_BYTES - 1);

        assertThat(awaitsMoreAfter(start)).isTrue();
        assertThat(awaitsMoreAfter(start, "x")).isFalse();
    }

    private static boolean awaitsMoreAfter(String... pieces) {
        RequestScanner scanner = new RequestScanner();
        for (String piece : pieces) {
            ByteBuf input = Unpooled.copiedBuffer(piece, US_ASCII);
            scanner.scan(input);
            assertThat(input.readableBytes()).isEqualTo(piece.length());
        }
        return scanner.awaitsMore();
    }
}
