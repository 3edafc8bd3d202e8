package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.engine.member.SavedState;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.server.files.TimedFileTask;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/// Stores each part of the [SavedState] in a file beside `replicaset-profile-copy`. In a pod that is `/dev/shm` or an
/// emptyDir. Both outlive the container, and keep the routing map's passwords off the PVC.
///
/// A file's first line is `rrs-saved-1 <nodeId> <CRC-32 of the rest>`.
final class SavedStateFiles implements SavedState {
    /// Above the size of a routing map with a range for every slot. A longer file fails its checksum.
    private static final int MAX_FILE_BYTES = 4 << 20;

    private final String profileCopy;
    private final Executor disk;
    private final Consumer<String> warn;
    private final Map<Part, String> found = new EnumMap<>(Part.class);

    /// Each entry has exactly one queued task, so a hung disk accumulates nothing.
    private final Map<Part, String> unwritten = new ConcurrentHashMap<>();

    /// Reads the files. Call it before the event loop runs.
    ///
    /// @param disk runs the writes in order
    /// @param warn also called by `disk`
    SavedStateFiles(String profileCopy, Executor disk, Consumer<String> warn) {
        this.profileCopy = profileCopy;
        this.disk = disk;
        this.warn = warn;
        TimedFileTask reader = new TimedFileTask();
        for (Part part : Part.values()) {
            try {
                found.put(part, reader.run(() -> read(path(part))));
            } catch (NoSuchFileException _) {
                // The pod is new, or the operator has not sent this part.
            } catch (IOException unreadable) {
                warnIgnored(part, PlainReason.of(unreadable));
            }
        }
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void restore(Part part, String nodeId, Consumer<String> apply) {
        String content = found.remove(part);
        if (content == null) {
            return;
        }
        String text = content.substring(content.indexOf('\n') + 1);
        if (!content.equals(withHeader(nodeId, text))) {
            warnIgnored(part, "it is damaged, or was written by another data node");
            return;
        }
        try {
            apply.accept(text);
        } catch (IllegalArgumentException invalid) {
            warnIgnored(part, String.valueOf(invalid.getMessage()));
        }
    }

    private void warnIgnored(Part part, String why) {
        warn.accept("Ignoring " + path(part) + ": " + why + ". The operator will send its content again");
    }

    @Override
    public void save(Part part, String nodeId, String text) {
        if (unwritten.put(part, withHeader(nodeId, text)) == null) {
            disk.execute(() -> write(part));
        }
    }

    private void write(Part part) {
        try {
            PrivateFile.replace(path(part), Objects.requireNonNull(unwritten.remove(part)));
        } catch (IOException refused) {
            warn.accept("Can't write " + path(part) + ": " + PlainReason.of(refused)
                    + ". After a restart this data node may have to wait for the operator");
        }
    }

    private static String withHeader(String nodeId, String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return "rrs-saved-1 " + nodeId + " " + checksum.getValue() + "\n" + text;
    }

    private Path path(Part part) {
        return Path.of(profileCopy + "." + Ascii.lowerCase(part.name()));
    }
}
