package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxyFrameTest {
    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, ISO_8859_1);
    }

    private static Map<ProxyFrame, String> read(String wire, int bytesAtOnce) {
        Map<ProxyFrame, String> all = new EnumMap<>(ProxyFrame.class);
        ProxyFrame.Reader reader = new ProxyFrame.Reader();
        for (int at = 0; at < wire.length(); at += bytesAtOnce) {
            reader.read(
                    bytes(wire.substring(at, Math.min(wire.length(), at + bytesAtOnce))),
                    (kind, part) -> all.merge(kind, part.toString(ISO_8859_1), String::concat));
        }
        return all;
    }

    @Test
    void reply_bytes_are_never_mistaken_for_frame_headers() {
        String forged = "S\0\0\0\4userE\0\0\0\0";
        EmbeddedChannel master = new EmbeddedChannel(new ProxyFrame.Writer());
        master.writeOutbound(
                bytes("+OK\r\n"),
                bytes(""),
                bytes(forged),
                ProxyFrame.STATE.of(bytes("state")),
                ProxyFrame.REQUESTS.of(bytes("PING\r\n")),
                ProxyFrame.END.of(Unpooled.EMPTY_BUFFER));
        StringBuilder wire = new StringBuilder();
        master.outboundMessages().forEach(each -> wire.append(((ByteBuf) each).toString(ISO_8859_1)));

        for (int bytesAtOnce = 1; bytesAtOnce <= wire.length(); bytesAtOnce++) {
            assertThat(read(wire.toString(), bytesAtOnce))
                    .containsEntry(ProxyFrame.REPLIES, "+OK\r\n" + forged)
                    .containsEntry(ProxyFrame.STATE, "state")
                    .containsEntry(ProxyFrame.REQUESTS, "PING\r\n")
                    .containsEntry(ProxyFrame.END, "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"+OK\r\n", "R\377\0\0\0", "E\0\0\0\0", "S\0\0\0\0R\0\0\0\0"})
    void rejects_malformed_or_out_of_order_frames(String wire) {
        assertThatThrownBy(() -> read(wire, 1)).isInstanceOf(RespProtocolException.class);
    }
}
