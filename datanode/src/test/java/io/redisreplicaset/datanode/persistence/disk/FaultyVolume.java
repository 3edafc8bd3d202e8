package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A file system that injects I/O errors and tracks which data would survive a power loss. It also writes real files,
/// so that other code can read them.
public final class FaultyVolume implements Volume {
    private final Volume system = new SystemVolume(Runnable::run);
    private final Map<Path, Content> names = new HashMap<>();
    private final Map<Path, Content> syncedNames = new HashMap<>();
    private final Set<Path> unsyncedDirectories = new HashSet<>();

    /// Called with the operation's name before each operation; returning true makes it fail.
    public Predicate<String> refuses = _ -> false;

    public int syncs;

    /// Whether writes other than appends are allowed.
    public boolean allowsOverwrites;

    /// The current and the fsynced content of a file, one byte per character.
    private static final class Content {
        String now = "";
        String synced = "";

        /// Byte positions lost by a failed fsync. As on Linux, a later fsync does not write them.
        final BitSet dropped = new BitSet();

        String torn() {
            if (now.length() == synced.length() && !now.equals(synced)) {
                int reached = Arrays.mismatch(now.toCharArray(), synced.toCharArray()) + 1;
                return now.substring(0, reached) + synced.substring(reached);
            }
            return now.length() > synced.length()
                    ? synced + now.substring(synced.length(), (synced.length() + now.length()) / 2)
                    : synced;
        }

        String zeroed() {
            return synced + "\0".repeat(Math.max(0, now.length() - synced.length()));
        }
    }

    /// Registers the existing files under this directory as fsynced.
    public void adopt(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.filter(Files::isRegularFile).toList()) {
                Content content = new Content();
                content.now = Files.readString(path, StandardCharsets.ISO_8859_1);
                content.synced = content.now;
                names.put(path, content);
                syncedNames.put(path, content);
            }
        }
    }

    /// Returns a `SnapshotDisk` backed by this volume.
    public SnapshotDisk snapshots(DiskWorker worker, Executor mainThread) {
        return new SnapshotDisk(this, worker, mainThread, 4711);
    }

    /// Returns the states that a crash could leave now, each as a map from path to content.
    public Set<Map<Path, String>> crashStates() {
        Set<Map<Path, String>> all = new HashSet<>();
        List<Function<Content, String>> losses =
                List.of(file -> file.now, file -> file.synced, Content::torn, Content::zeroed);
        for (Map<Path, Content> kept : keptNames()) {
            for (Function<Content, String> loss : losses) {
                Map<Path, String> files = new HashMap<>();
                kept.forEach((path, content) -> files.put(path, loss.apply(content)));
                all.add(files);
            }
        }
        return all;
    }

    /// Returns the possible directory states after a crash: all, none, or any one of the unsynced entries survive.
    private List<Map<Path, Content>> keptNames() {
        Map<Path, Content> none = new HashMap<>(syncedNames);
        none.keySet().removeIf(path -> unsyncedDirectories.contains(path.getParent()));
        List<Map<Path, Content>> all = new ArrayList<>(List.of(names, none));
        Stream.concat(names.keySet().stream(), syncedNames.keySet().stream()).forEach(path -> {
            Map<Path, Content> one = new HashMap<>(syncedNames);
            one.compute(path, (_, _) -> names.get(path));
            // A rename across directories is atomic: if the old entry is gone, the new one exists.
            names.forEach((moved, content) -> {
                if (content.equals(syncedNames.get(path)) && !Objects.equals(moved.getParent(), path.getParent())) {
                    one.put(moved, content);
                }
            });
            all.add(one);
        });
        return all;
    }

    private void maybeFail(String call) throws IOException {
        if (refuses.test(call)) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public OpenFile open(Path path) throws IOException {
        maybeFail("open");
        OpenFile file = system.open(path);
        Content content = names.computeIfAbsent(path, _ -> new Content());
        content.now = Files.readString(path, StandardCharsets.ISO_8859_1);
        return new FaultyFile(file, content);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        maybeFail("rename");
        system.rename(from, to);
        names.put(to, Objects.requireNonNullElseGet(names.remove(from), Content::new));
    }

    @Override
    public void link(Path file, Path link) throws IOException {
        maybeFail("link");
        system.link(file, link);
        names.put(link, Objects.requireNonNullElseGet(names.get(file), Content::new));
    }

    @Override
    public void remove(Path file) throws IOException {
        maybeFail("remove");
        system.remove(file);
        names.remove(file);
    }

    @Override
    public void makeDirectory(Path directory) throws IOException {
        maybeFail("makeFolder");
        if (!Files.exists(directory)) {
            unsyncedDirectories.add(directory);
            system.makeDirectory(directory);
        }
    }

    @Override
    public void removeDirectory(Path directory) throws IOException {
        maybeFail("removeDirectory");
        system.removeDirectory(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        maybeFail("syncFolder");
        Predicate<Path> isInside = path -> directory.equals(path.getParent());
        unsyncedDirectories.removeIf(isInside);
        syncedNames.keySet().removeIf(isInside);
        names.entrySet().stream()
                .filter(name -> isInside.test(name.getKey()))
                .forEach(name -> syncedNames.put(name.getKey(), name.getValue()));
    }

    private final class FaultyFile implements OpenFile {
        private final OpenFile file;
        private final Content content;

        FaultyFile(OpenFile file, Content content) {
            this.file = file;
            this.content = content;
        }

        /// An injected failure leaves the first half of the bytes written.
        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            int half = bytes.remaining() / 2;
            put(bytes.slice(bytes.position(), half), position);
            maybeFail("write");
            put(bytes.position(bytes.position() + half), position + half);
        }

        private void put(ByteBuffer bytes, long position) throws IOException {
            if (!allowsOverwrites) {
                assertThat(position).as("where a write begins").isEqualTo(content.now.length());
            }
            String text = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
            content.now = new StringBuilder(content.now)
                    .replace((int) position, (int) position + text.length(), text)
                    .toString();
            content.dropped.clear((int) position, (int) position + text.length());
            file.write(bytes, position);
        }

        @Override
        public void truncate(long length) throws IOException {
            maybeFail("truncate");
            file.truncate(length);
            content.dropped.clear((int) length, content.now.length());
            content.now = content.now.substring(0, (int) length);
        }

        @Override
        public void sync() throws IOException {
            if (refuses.test("sync")) {
                content.dropped.set(Math.min(content.synced.length(), content.now.length()), content.now.length());
                throw new IOException("Input/output error");
            }
            syncs++;
            char[] kept = content.now.toCharArray();
            content.dropped.stream().forEach(at -> kept[at] = 0);
            content.synced = new String(kept);
        }

        @Override
        public void close() {
            file.close();
        }
    }
}
