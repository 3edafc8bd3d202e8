package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Writes a replica set's archive to a directory. Segment `n` has the write `SET k <n>`, and ends at [#time] `n`.
final class NumberedArchive {
    static final String PATH = "shop/cache/archive-00000000";

    private static final String ID = "a".repeat(40);
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// An RDB without keys, and with the field repl-stream-db.
    private static final byte[] RDB = "REDIS0011\372\016repl-stream-db\300\0\377".getBytes(ISO_8859_1);

    private final Path store;
    private final AgeKeys keys;
    private final List<Path> segments = new ArrayList<>();

    NumberedArchive(Path store, AgeKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    static Instant time(int number) {
        return START.plusSeconds(10L * number);
    }

    static String command(int number) {
        return String.format(Locale.ROOT, "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$6\r\n%06d\r\n", number);
    }

    private static long offset(int number) {
        return (long) number * command(0).length();
    }

    /// Adds a base at the end of the log.
    NumberedArchive addBase() throws IOException {
        byte[] content = encrypt(RDB);
        Path file = write(baseAt(segments.size()), content);
        Files.writeString(Path.of(file + ".sha256"), sha256(content) + "  " + file.getFileName() + "\n");
        Files.createFile(Path.of(file + "." + content.length + ".size"));
        return this;
    }

    NumberedArchive addSegments(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            addSegment(command(segments.size() + 1));
        }
        return this;
    }

    /// Adds a segment whose name has the offsets of one write, whatever the commands are.
    NumberedArchive addSegment(String commands) throws IOException {
        int number = segments.size() + 1;
        Window times = new Window(time(number - 1).toEpochMilli(), time(number).toEpochMilli());
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write((commands + "#" + times.toMillis() + "\r\n").getBytes(ISO_8859_1));
        }
        byte[] content = encrypt(compressed.toByteArray());
        Segment segment =
                new Segment(number, Optional.of(times), true, ID, offset(number - 1) + 1, offset(number), ID, "");
        segments.add(write(segment.withChecksum(sha256(content)).path(), content));
        return this;
    }

    Path segment(int number) {
        return segments.get(number - 1);
    }

    /// The RDB of the base after a segment.
    Path base(int number) {
        return store.resolve(PATH).resolve(baseAt(number));
    }

    void deleteBase(int number) throws IOException {
        try (Stream<Path> files = Files.list(base(number).getParent())) {
            for (Path file : files.toList()) {
                if (file.toString().startsWith(base(number).toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    private static String baseAt(int number) {
        return new Base(time(number).toEpochMilli(), new StreamPosition(ID, offset(number)), 0).path();
    }

    ArchiveDirectory watchedBy(WatchedStore.Hook hook) {
        return new ArchiveDirectory(new WatchedStore(new DirectoryStore(store), hook), PATH);
    }

    /// Changes a bit in the middle of a file, which no listing shows.
    static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    private byte[] encrypt(byte[] plain) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = keys.encrypt(stored)) {
            out.write(plain);
        }
        return stored.toByteArray();
    }

    private Path write(String name, byte[] content) throws IOException {
        Path file = store.resolve(PATH).resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    private static String sha256(byte[] content) {
        return HexFormat.of().formatHex(Digests.create("SHA-256").digest(content));
    }
}
