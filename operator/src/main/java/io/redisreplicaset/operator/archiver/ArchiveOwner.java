package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.transfer.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps a second set from writing an archive. Each stream has an empty file that names its set's id, which outlasts
/// the set's data and its archiver. Thread-safe.
final class ArchiveOwner {
    private static final String DIRECTORY = "writers/";

    private final ArchiveDirectory archive;
    private final boolean admitsNewIds;

    /// The set id of each shard that this archiver may write.
    private final Map<Integer, String> claimed = new ConcurrentHashMap<>();

    /// @param admitsNewIds whether the archive is known to be this set's, whatever ids its shards have now
    ArchiveOwner(ArchiveDirectory archive, boolean admitsNewIds) {
        this.archive = archive;
        this.admitsNewIds = admitsNewIds;
    }

    /// Fails if the archive is another set's. A shard that was removed and added again has a new id, so the claim of
    /// one shard admits the others.
    void claim(int shard, String setId) throws IOException {
        if (!setId.equals(claimed.get(shard))) {
            register(shard, setId);
        }
    }

    private synchronized void register(int shard, String setId) throws IOException {
        String own = shard + "-" + setId.replaceAll("[^A-Za-z0-9-]", "_");
        boolean isAdmitted = admitsNewIds || claimed.keySet().stream().anyMatch(other -> other != shard);
        List<String> writers = writers();
        if (!writers.contains(own) && (isAdmitted || writers.isEmpty())) {
            String _ = new StoredFile(archive.store(), directory() + own).write(InputStream.nullInputStream(), 0);
            writers = writers();
            // Of two sets that begin at once, at least one sees the other's file.
            if (!isAdmitted && writers.size() > 1) {
                archive.store().remove(directory() + own);
                writers.remove(own);
            }
        }
        if (writers.stream().noneMatch(name -> name.startsWith(shard + "-"))) {
            throw new IOException("waiting for another shard to confirm that " + archive.path() + " is this set's");
        }
        if (!writers.contains(own)) {
            throw new IOException(archive.path() + " is the archive of another set: expected " + own + " in "
                    + DIRECTORY + ", got " + writers + ". Give each set a path of its own");
        }
        claimed.put(shard, setId);
    }

    private List<String> writers() throws IOException {
        List<String> names = new ArrayList<>();
        archive.store().list(directory(), (name, _) -> {
            if (name.matches("\\d+-[\\w-]*")) {
                names.add(name);
            }
            return true;
        });
        return names;
    }

    private String directory() {
        return archive.path() + "/" + DIRECTORY;
    }

    /// Whether this archiver may save bases and delete files.
    boolean isClaimed() {
        return !claimed.isEmpty();
    }
}
