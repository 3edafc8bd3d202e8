package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.Azurite;
import io.redisreplicaset.operator.Minio;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// The contract of [Store], against every kind of store as the command line opens it.
@ParameterizedClass
@EnumSource(StoreContractIT.Kind.class)
final class StoreContractIT {
    enum Kind {
        DIRECTORY,
        MINIO,
        AZURITE
    }

    private static final byte[] LARGE = new byte[UploadPart.HEAP_BYTES + 1_000];

    private static @Nullable AutoCloseable server;
    private static @Nullable Store opened;

    private final Kind kind;
    private final Store store = Objects.requireNonNull(opened);
    private final String root = UUID.randomUUID() + "/";

    StoreContractIT(Kind kind) {
        this.kind = kind;
    }

    @BeforeParameterizedClassInvocation
    static void start(Kind kind, @TempDir Path directory) throws IOException {
        new Random(1).nextBytes(LARGE);
        Path keys = Files.createDirectory(directory.resolve("keys"));
        List<String> options = switch (kind) {
            case DIRECTORY -> List.of("--folder=" + directory);
            case MINIO -> {
                Minio minio = Minio.start(directory);
                server = minio;
                for (var key : Minio.KEYS.entrySet()) {
                    Files.writeString(keys.resolve(key.getKey()), key.getValue());
                }
                yield List.of("--bucket=" + Minio.BUCKET, "--endpoint=" + minio.endpoint(), "--keys=" + keys);
            }
            case AZURITE -> {
                Azurite azurite = Azurite.start(directory);
                server = azurite;
                yield azurite.options(keys);
            }
        };
        opened = CommandLine.populateCommand(new StoreOptions(), options.toArray(String[]::new))
                .open();
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() throws Exception {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    /// Writes files that each contain their name.
    private void write(String... names) throws IOException {
        for (String name : names) {
            store.write(root + name, new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8)), name.length());
        }
    }

    private List<String> list(String prefix) throws IOException {
        List<String> names = new ArrayList<>();
        store.list(root + prefix, (name, _) -> names.add(name));
        return names;
    }

    private byte[] read(String name) throws IOException {
        try (InputStream content = store.read(root + name).orElseThrow()) {
            return content.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, UploadPart.HEAP_BYTES, UploadPart.HEAP_BYTES + 999})
    void a_file_has_exactly_the_bytes_that_were_announced(int bytes) throws IOException {
        InputStream longer = new ByteArrayInputStream(LARGE);

        store.write(root + "a/b.rdb", longer, bytes);

        assertThat(longer.available()).isEqualTo(LARGE.length - bytes);
        assertThat(Arrays.mismatch(read("a/b.rdb"), LARGE)).isEqualTo(bytes);
        List<Long> sizes = new ArrayList<>();
        store.list(root, (_, size) -> sizes.add(size));
        assertThat(sizes).containsExactly((long) bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, UploadPart.HEAP_BYTES + 10})
    void a_stream_that_ends_early_leaves_no_file(int bytes) throws IOException {
        assertThatThrownBy(() -> store.write(root + "a", new ByteArrayInputStream(LARGE, 0, bytes), bytes + 1))
                .isInstanceOf(EOFException.class);

        assertThat(store.read(root + "a")).isEmpty();
        assertThat(list("")).isEmpty();
    }

    @Test
    void a_write_can_be_repeated() throws IOException {
        StoredFile file = new StoredFile(store, root + "a");

        assertThat(file.write(new ByteArrayInputStream(LARGE), 5))
                .isEqualTo(file.write(new ByteArrayInputStream(LARGE), 5));
    }

    @Test
    void what_is_missing_is_empty_and_can_be_removed() throws IOException {
        assertThat(store.read(root + "a")).isEmpty();
        assertThat(list("a/")).isEmpty();
        assertThat(store.subdirectories(root)).isEmpty();
        store.remove(root + "a");
        store.abortUploads(root, _ -> true);
    }

    @Test
    void files_are_listed_in_the_order_of_their_paths() throws IOException {
        write("b", "a/z", "a.rdb", "a0", "a-1/x", "B");

        assertThat(list("")).containsExactly("B", "a-1/x", "a.rdb", "a/z", "a0", "b");
        assertThat(store.subdirectories(root)).containsExactly("a", "a-1");
    }

    @Test
    void a_prefix_may_end_in_the_start_of_a_name() throws IOException {
        write("log/11", "log/120", "log/121/a", "log/13", "logs/12");

        assertThat(list("log/12")).containsExactly("120", "121/a");
        assertThat(list("log/")).containsExactly("11", "120", "121/a", "13");
        assertThat(list("log/2")).isEmpty();
    }

    @Test
    void a_visitor_can_stop_a_listing() throws IOException {
        write("a/1", "a/2", "b/1");
        List<String> names = new ArrayList<>();

        store.list(root, (name, _) -> !names.add(name));

        assertThat(names).containsExactly("a/1");
    }

    @Test
    void a_removal_takes_only_its_file() throws IOException {
        write("a.rdb", "a.rdb.sha256");

        store.remove(root + "a.rdb");

        assertThat(store.read(root + "a.rdb")).isEmpty();
        assertThat(list("")).containsExactly("a.rdb.sha256");
    }

    @Test
    void many_files_can_be_open_at_once_and_closed_unread() throws Exception {
        write("a");
        List<InputStream> open = new ArrayList<>();
        for (int i = 0; i < Store.MAX_OPEN_READS; i++) {
            open.add(store.read(root + "a").orElseThrow());
        }

        assertThat(list("")).containsExactly("a");
        Parallel.run(Thread::startVirtualThread, open.size(), i -> {
            try (InputStream content = open.get(i)) {
                if (i % 2 == 0) {
                    assertThat(content.readAllBytes()).as("%s", kind).containsExactly('a');
                }
            }
        });
    }

    @Test
    @Tag("long")
    void a_listing_of_several_pages_is_complete_while_its_files_are_removed() throws IOException {
        String[] names =
                IntStream.range(10_000, 12_001).mapToObj(String::valueOf).toArray(String[]::new);
        write(names);
        List<String> listed = new ArrayList<>();

        store.list(root, (name, _) -> {
            store.remove(root + name);
            return listed.add(name);
        });

        assertThat(listed).containsExactly(names);
        assertThat(list("")).isEmpty();
    }
}
