package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.transfer.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// The files of an [ArchiveIndex]. Each is written once, and their numbers count down, so that a listing begins with
/// the newest however many a store has refused to delete. Not thread-safe.
final class IndexDirectory {
    private static final long FIRST_NUMBER = 999_999_999_999L;

    /// The one before the newest stays, for a reader that has just listed it.
    private static final int KEPT = 2;

    /// Bounds a round of retention. An hour has about six.
    private static final int MAX_EXPIRED = 100;

    /// More than a lock of the longest retention keeps.
    private static final int MAX_LISTED = 10_000;

    private static final int MAX_STORED_BYTES = 4 << 20;
    private static final int MAX_TEXT_BYTES = 16 << 20;

    private final ArchiveDirectory archive;

    /// The number of the next file; empty until a listing has shown it.
    private Optional<Long> nextNumber = Optional.empty();

    IndexDirectory(ArchiveDirectory archive) {
        this.archive = archive;
    }

    /// Reads the newest index that is intact; [ArchiveIndex#NONE] if there is none.
    ArchiveIndex read() throws IOException {
        List<String> newest = newest();
        nextNumber = Optional.of(numberAfter(newest));
        for (String name : newest) {
            Optional<ArchiveIndex> index = read(name);
            if (index.isPresent()) {
                return index.get();
            }
        }
        return ArchiveIndex.NONE;
    }

    private Optional<ArchiveIndex> read(String name) throws IOException {
        byte[] stored;
        try (InputStream in =
                archive.store().read(archive.root().path() + name).orElse(InputStream.nullInputStream())) {
            stored = in.readNBytes(MAX_STORED_BYTES);
        }
        if (!name.endsWith(suffix(stored))) {
            return Optional.empty();
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(stored))) {
            byte[] text = in.readNBytes(MAX_TEXT_BYTES);
            return in.read() < 0
                    ? ArchiveIndex.parse(new String(text, US_ASCII).lines().toList())
                    : Optional.empty();
        }
    }

    /// Writes a new index.
    void write(ArchiveIndex index) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(stored)) {
            out.write(String.join("\n", index.lines()).getBytes(US_ASCII));
        }
        byte[] content = stored.toByteArray();
        long number = nextNumber.isPresent() ? nextNumber.get() : numberAfter(newest());
        // A write that fails may have stored its file.
        nextNumber = Optional.of(number - 1);
        String name = String.format(Locale.ROOT, "%s%012d%s", ArchiveIndex.DIRECTORY, number, suffix(content));
        String _ = new StoredFile(archive.store(), archive.root().path() + name)
                .write(new ByteArrayInputStream(content), content.length);
    }

    /// Deletes earlier indexes from the oldest on, up to the first that the store refuses. A bucket may lock a file for
    /// days, and an old index does no harm.
    void expire() throws IOException {
        Deque<String> oldest = new ArrayDeque<>();
        AtomicLong seen = new AtomicLong();
        archive.root().list(ArchiveIndex.DIRECTORY, (name, _) -> {
            if (ArchiveIndex.isName(StreamDirectory.intended(name)) && seen.incrementAndGet() > KEPT) {
                oldest.addFirst(StreamDirectory.intended(name));
            }
            if (oldest.size() > MAX_EXPIRED) {
                oldest.removeLast();
            }
            return seen.get() < MAX_LISTED;
        });
        for (String name : oldest) {
            if (!archive.root().tryToRemove(name)) {
                return;
            }
        }
    }

    private static long numberAfter(List<String> newest) {
        return newest.isEmpty() ? FIRST_NUMBER : number(newest.getFirst()) - 1;
    }

    private static long number(String name) {
        return Long.parseLong(name.substring(ArchiveIndex.DIRECTORY.length(), name.indexOf('-')));
    }

    private static String suffix(byte[] content) {
        byte[] sha256 = Digests.create("SHA-256").digest(content);
        return "-" + HexFormat.of().formatHex(sha256, 0, Segment.CHECKSUM_CHARS / 2) + ".gz";
    }

    private List<String> newest() throws IOException {
        List<String> names = new ArrayList<>();
        archive.root().list(ArchiveIndex.DIRECTORY, (name, _) -> {
            if (ArchiveIndex.isName(name)) {
                names.add(name);
            }
            return names.size() < KEPT;
        });
        return names;
    }
}
