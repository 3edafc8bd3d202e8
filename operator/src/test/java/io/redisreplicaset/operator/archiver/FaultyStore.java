package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.transfer.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/// A bucket in memory, with the faults of real ones. Not thread-safe.
final class FaultyStore implements Store {
    private static final int FILES_PER_PAGE = 1_000;

    /// Whether it refuses to replace a file.
    boolean isWriteOnce;

    boolean isUnsorted;
    boolean isDown;

    /// The share of writes and deletions that succeed, but fail for the caller.
    double lostReplies;

    /// Whether it accepts a write, and keeps nothing.
    boolean forgets;

    /// A regex for the paths that it refuses to write.
    String refusedWrites = "";

    int listedPages;
    int writes;
    int reads;
    int removals;
    int listedDirectories;

    private final NavigableMap<String, byte[]> files;
    private final Random random;

    FaultyStore(long seed) {
        this(new TreeMap<>(), seed);
    }

    private FaultyStore(NavigableMap<String, byte[]> files, long seed) {
        this.files = files;
        this.random = new Random(seed);
    }

    /// The same files for a reader, which has no outage.
    FaultyStore forReader() {
        FaultyStore reader = new FaultyStore(files, random.nextLong());
        reader.isUnsorted = isUnsorted;
        return reader;
    }

    List<String> paths(String regex) {
        return files.keySet().stream().filter(path -> path.matches(regex)).toList();
    }

    void truncate(String path, double keptShare) {
        files.computeIfPresent(path, (_, content) -> Arrays.copyOf(content, (int) (content.length * keptShare)));
    }

    void lose(String path) {
        files.remove(path);
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        writes++;
        requireUp();
        byte[] body = content.readNBytes((int) bytes);
        if (path.matches(refusedWrites) || (isWriteOnce && files.containsKey(path))) {
            throw new IOException(path + ": 403 AccessDenied");
        }
        if (!forgets) {
            files.put(path, body);
        }
        reply();
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        reads++;
        requireUp();
        return Optional.ofNullable(files.get(path)).map(ByteArrayInputStream::new);
    }

    @Override
    public void list(String directory, Visitor visitor) throws IOException {
        requireUp();
        List<Map.Entry<String, Integer>> listed = new ArrayList<>();
        below(directory).forEach((path, content) -> listed.add(Map.entry(path, content.length)));
        if (isUnsorted) {
            Collections.shuffle(listed, random);
        }
        listedPages += listed.size() / FILES_PER_PAGE + 1;
        for (Map.Entry<String, Integer> file : listed) {
            if (!visitor.visit(
                    file.getKey().substring(Store.directoryOf(directory).length()), file.getValue())) {
                return;
            }
        }
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        listedDirectories++;
        requireUp();
        return below(directory).keySet().stream()
                .map(path -> path.substring(directory.length()))
                .filter(path -> path.contains("/"))
                .map(path -> path.substring(0, path.indexOf('/')))
                .distinct()
                .toList();
    }

    private Map<String, byte[]> below(String directory) {
        return files.subMap(directory, directory + Character.MAX_VALUE);
    }

    @Override
    public void remove(String path) throws IOException {
        removals++;
        requireUp();
        files.remove(path);
        reply();
    }

    private void requireUp() throws IOException {
        if (isDown) {
            throw new IOException("the store is down");
        }
    }

    private void reply() throws IOException {
        if (random.nextDouble() < lostReplies) {
            throw new IOException("the reply was lost");
        }
    }
}
