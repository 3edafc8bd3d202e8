package io.redisreplicaset.operator.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredFileTest {
    @Test
    void a_write_with_a_known_checksum_can_be_repeated_only_with_the_same_content(@TempDir Path directory)
            throws IOException {
        StoredFile file = new StoredFile(new DirectoryStore(directory), "a");

        write(file, "one");
        write(file, "one");

        assertThatThrownBy(() -> write(file, "two")).isInstanceOf(DamagedFileException.class);
        assertThat(directory.resolve("a")).hasContent("one");
    }

    private static void write(StoredFile file, String text) throws IOException {
        file.write(new ByteArrayInputStream(text.getBytes(UTF_8)), text.length(), Digests.sha256(text));
    }
}
