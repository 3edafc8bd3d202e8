package io.redisreplicaset.datanode.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CommandReaderTest {
    private static final AofCommitRecord FIRST =
            new AofCommitRecord("a".repeat(40), 100, 3, "set 1 " + "voter,".repeat(40), true);
    private static final AofCommitRecord LAST =
            new AofCommitRecord(FIRST.replicationId(), 200, 0, FIRST.marker(), true);

    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final int firstEnd = append(null, FIRST, "SET a " + "x".repeat(100));
    private final int lastEnd = append(FIRST, LAST, "MULTI", "INCR b", "EXEC", "SET c 0123456789");

    private int append(@Nullable AofCommitRecord before, AofCommitRecord commit, String... commands) {
        RespWriter out = new RespWriter();
        out.raw(CommandWriter.timestamp(1_700_000_000));
        for (String command : commands) {
            out.request(Request.of(command.split(" ", -1)));
        }
        AofCommitWriter.wrapCommands(before, List.of(ByteBuffer.wrap(out.toBytes())), commit, file.size(), file.size())
                .stream()
                .map(ByteBuffer::array)
                .forEach(file::writeBytes);
        return file.size();
    }

    private static CommandReader read(byte[] bytes, int length, int blockBytes) throws AofFormatException {
        CommandReader reader = new CommandReader(0, length, 1000, _ -> null, PrefetchHook.NONE);
        for (int at = 0; at < bytes.length; at += blockBytes) {
            reader.feed(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + blockBytes)));
            for (Request next = reader.next(); next != null; next = reader.next()) {
                assertThat(next.count()).isPositive();
            }
        }
        reader.endOfBytes();
        return reader;
    }

    @Test
    void the_result_is_independent_of_the_read_block_size() throws AofFormatException {
        for (int size = 1; size <= lastEnd; size++) {
            assertThat(read(file.toByteArray(), lastEnd, size).lastCommit()).contains(LAST);
        }
    }

    @Test
    void a_file_truncated_at_any_byte_is_valid_up_to_its_last_commit_record() throws AofFormatException {
        for (int length = 0; length < lastEnd; length++) {
            assertThat(read(file.toByteArray(), length, 64).committedOffset())
                    .isEqualTo(length < firstEnd ? 0 : firstEnd);
        }
    }

    @Test
    void any_flipped_bit_is_reported_as_corruption_instead_of_truncation() {
        for (int bit = 0; bit < lastEnd * 8; bit++) {
            byte[] bytes = file.toByteArray();
            bytes[bit / 8] ^= (byte) (1 << (bit % 8));

            assertThatThrownBy(() -> read(bytes, lastEnd, 64), "bit %d of byte %d", bit % 8, bit / 8)
                    .isInstanceOf(AofFormatException.class)
                    .hasMessageMatching("(?s)at offset \\d+: expected .+, got .+");
        }
    }

    @Test
    void a_command_that_exceeds_the_heap_budget_is_refused() {
        int end = append(LAST, LAST, "SET a " + "x".repeat(2000));

        assertThatThrownBy(() -> read(file.toByteArray(), end, 64)).hasMessageContaining("at most 1000 bytes");
    }
}
