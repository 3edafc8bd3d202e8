package io.redisreplicaset.datanode.transport.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.transport.QueryBufferPool;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class QueryBufferTest {
    private long peakBytes;

    @Test
    void a_request_with_many_arguments_is_received_in_much_less_than_twice_its_size() {
        int keys = 300_000;
        String text = "*" + (keys + 1) + "\r\n$3\r\nDEL\r\n" + ("$40\r\n" + "k".repeat(40) + "\r\n").repeat(keys);
        ByteBuf input = Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
        QueryBufferBudget budget = new QueryBufferBudget(Long.MAX_VALUE / 2, new CountingMemory());
        RequestParser parser = new RequestParser();
        QueryBuffer buffer = new QueryBuffer(budget, new QueryBufferPool(), parser, (bytes, _) -> {
            peakBytes = Math.max(peakBytes, budget.takenBytes() + bytes);
            return true;
        });

        do {
            buffer.append(input, Math.min(input.readableBytes(), 64 * 1024));
        } while (!parser.parse(buffer.bytes(), 0, buffer.length()));

        assertThat(peakBytes).isLessThan(text.length() * 3L / 2);
    }
}
