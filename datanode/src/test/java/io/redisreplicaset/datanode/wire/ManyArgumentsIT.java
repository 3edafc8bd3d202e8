package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests query buffer growth for a request of many small arguments, whose total size is not known in advance.
final class ManyArgumentsIT {
    private static final String ARGUMENT = "$1\r\na\r\n";

    @Test
    void the_query_buffer_is_not_reallocated_for_each_chunk_of_a_request(@TempDir Path directory) throws IOException {
        try (Server node = Program.NODE.start(directory, "node");
                Wire sender = node.wire();
                Wire other = node.wire()) {
            String id = sender.callText("CLIENT", "ID");
            sender.sendText("*1000000\r\n" + ARGUMENT.repeat(300_000));
            Set<Long> sizes = new HashSet<>();
            for (int piece = 1; piece <= 5; piece++) {
                sender.sendText(ARGUMENT.repeat(1000));
                long sent = "*1000000\r\n".length() + ARGUMENT.length() * (300_000 + piece * 1000L);
                String line =
                        await().until(() -> other.callText("CLIENT", "LIST", "ID", id), it -> arrived(it) == sent);
                sizes.add(sent + field(line, "qbuf-free"));
            }

            assertThat(sizes).hasSizeLessThanOrEqualTo(2);
        }
    }

    private static long arrived(String line) {
        return field(line, "qbuf") + field(line, "argv-mem");
    }

    private static long field(String line, String name) {
        return Long.parseLong(line.replaceFirst("(?s).* " + name + "=(\\d+).*", "$1"));
    }
}
