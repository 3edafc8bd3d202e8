package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpillFilesTest {
    @TempDir
    Path directory = Path.of("");

    private final List<String> logged = new ArrayList<>();
    private long maxDirectoryBytes;
    private final SpillFiles files = new SpillFiles(() -> directory, () -> maxDirectoryBytes, logged::add);

    private static byte[] content(int number) {
        byte[] bytes = new byte[200_000];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    @Test
    void chunks_are_readable_until_their_release_frees_the_disk() {
        List<SharedBytes> chunks = IntStream.range(0, 50)
                .mapToObj(i -> Objects.requireNonNull(files.store(content(i), 0, 200_000)))
                .toList();
        assertThat(files.bytes()).isEqualTo(12 << 20);
        assertThat(directory).isEmptyDirectory();
        assertThat(chunks).allMatch(chunk -> chunk.slice(1, 10).isOnDisk());

        for (int i = 0; i < chunks.size(); i++) {
            assertThat(chunks.get(i).asByteBuffer()).isEqualTo(ByteBuffer.wrap(content(i)));
            chunks.get(i).release();
        }

        assertThat(files.bytes()).isZero();
    }

    @Test
    void a_full_directory_is_logged_once_and_used_again_when_it_has_space() {
        maxDirectoryBytes = 1 << 20;
        assertThat(files.store(content(1), 0, 100)).isNull();
        assertThat(files.store(content(1), 0, 100)).isNull();
        assertThat(logged).singleElement().asString().contains("dir-max-size");

        maxDirectoryBytes = 0;
        Objects.requireNonNull(files.store(content(1), 0, 100)).release();
    }
}
