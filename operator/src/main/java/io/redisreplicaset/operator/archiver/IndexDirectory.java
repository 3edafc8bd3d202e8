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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// The files of an [ArchiveIndex]. Each is written once, and their numbers count down, so that a listing begins with
/// the newest however many a store has refused to delete. Not thread-safe.
final class IndexDirectory {
    private static final long FIRST_NUMBER = 999_999_999_999L;

    /// The one before the newest stays, for a reader that has just listed it.
    private static final int KEPT = 2;

    /// Bounds the deletions per write.
    private static final int MAX_LISTED = 8;

    private static final int MAX_STORED_BYTES = 4 << 20;
    private static final int MAX_TEXT_BYTES = 16 << 20;

    private final ArchiveDirectory archive;

    /// The files, the newest first, as far as the last request has shown them.
    private Optional<List<String>> known = Optional.empty();

    IndexDirectory(ArchiveDirectory archive) {
        this.archive = archive;
    }

    /// Reads the newest index that is intact; [ArchiveIndex#NONE] if there is none.
    ArchiveIndex read() throws IOException {
        known = Optional.of(names());
        List<String> names = known.get().stream().filter(ArchiveIndex::isName).toList();
        for (String name : names.subList(0, Math.min(KEPT, names.size()))) {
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

    /// Writes a new index, and deletes earlier ones.
    void write(ArchiveIndex index) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(stored)) {
            out.write(String.join("\n", index.lines()).getBytes(US_ASCII));
        }
        byte[] content = stored.toByteArray();
        List<String> earlier = known.isPresent() ? known.get() : names();
        known = Optional.empty();
        long number = earlier.isEmpty() ? FIRST_NUMBER : number(earlier.getFirst()) - 1;
        String name = String.format(Locale.ROOT, "%s%012d%s", ArchiveIndex.DIRECTORY, number, suffix(content));
        String _ = new StoredFile(archive.store(), archive.root().path() + name)
                .write(new ByteArrayInputStream(content), content.length);
        for (String old : earlier.subList(Math.min(KEPT - 1, earlier.size()), earlier.size())) {
            archive.root().remove(StreamDirectory.intended(old));
        }
        if (earlier.size() < MAX_LISTED) {
            known = Optional.of(
                    Stream.concat(Stream.of(name), earlier.stream()).limit(KEPT).toList());
        }
    }

    private static long number(String name) {
        return Long.parseLong(name.substring(ArchiveIndex.DIRECTORY.length(), name.indexOf('-')));
    }

    private static String suffix(byte[] content) {
        byte[] sha256 = Digests.create("SHA-256").digest(content);
        return "-" + HexFormat.of().formatHex(sha256, 0, Segment.CHECKSUM_CHARS / 2) + ".gz";
    }

    /// The newest files, including those of interrupted writes.
    private List<String> names() throws IOException {
        List<String> names = new ArrayList<>();
        archive.root().list(ArchiveIndex.DIRECTORY, (name, _) -> {
            if (ArchiveIndex.isName(StreamDirectory.intended(name))) {
                names.add(name);
            }
            return names.size() < MAX_LISTED;
        });
        return names;
    }
}
