package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The files of one set's archive in a store: one stream, or a stream for each shard and their cuts.
///
/// @param path without a slash at its end
/// @param keys encrypt and decrypt the bases and segments
record ArchiveDirectory(Store store, String path, AgeKeys keys) {
    private static final String SHARD = "shard-";

    ArchiveDirectory(Store store, String path) {
        this(store, path, AgeKeys.NONE);
    }

    /// The stream of a replica set. For a sharded set, this directory has the cuts instead.
    StreamDirectory root() {
        return new StreamDirectory(store, path + "/", keys);
    }

    StreamDirectory shard(int index) {
        return new StreamDirectory(store, path + "/" + SHARD + index + "/", keys);
    }

    /// The indexes of the shards that have files; empty for a replica set.
    List<Integer> shards() throws IOException {
        return store.subdirectories(path + "/").stream()
                .filter(name -> name.matches(SHARD + "\\d{1,2}"))
                .map(name -> Integer.valueOf(name.substring(SHARD.length())))
                .toList();
    }

    /// Returns this archive, or all archives in it if the path is that of a set.
    List<ArchiveDirectory> archives() throws IOException {
        List<String> names = store.subdirectories(path + "/");
        if (names.stream().anyMatch(name -> (name + "/").equals(Segment.DIRECTORY) || name.startsWith(SHARD))) {
            return List.of(this);
        }
        return names.stream()
                .filter(name -> name.startsWith(BackupNames.ARCHIVE_PREFIX))
                .map(name -> new ArchiveDirectory(store, path + "/" + name, keys))
                .toList();
    }

    /// Lists all cuts.
    void forEachCut(Consumer<Cut> action) throws IOException {
        store.list(path + "/" + Cut.DIRECTORY, (name, _) -> {
            Cut.parse(Cut.DIRECTORY + name).ifPresent(action);
            return true;
        });
    }

    Map<Integer, StreamPosition> positions(Cut cut) throws IOException {
        try (InputStream in = root().read(cut.path())) {
            return cut.positions(in.readNBytes(Cut.MAX_BYTES))
                    .orElseThrow(() -> new DamagedFileException(
                            path + "/" + cut.path() + " is damaged: its checksum differs from that in its name"));
        }
    }
}
