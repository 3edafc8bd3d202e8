package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.persistence.disk.SystemVolume;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A data directory that can lose power. The real files stand for the page cache, so the data node reads them as
/// usual, and they survive a kill. Nothing is really fsynced: a journal records what would be on the disk.
final class SimVolume implements Volume {
    /// A file's writes, of which the first `synced` are on the disk.
    private static final class Inode {
        final List<Change> changes = new ArrayList<>();
        int synced;
    }

    private sealed interface Change {}

    private record Write(int position, ByteBuffer bytes) implements Change {}

    private record Truncation(int length) implements Change {}

    /// An atomic change of directory entries, which is durable once `directory` is fsynced.
    private static final class EntryChange {
        final Path directory;
        final Consumer<Map<Path, Inode>> apply;
        boolean isSynced;

        EntryChange(Path file, Consumer<Map<Path, Inode>> apply) {
            this.directory = Objects.requireNonNull(file.getParent());
            this.apply = apply;
        }
    }

    private final Timeline time;
    private final Trace trace;
    private final Path root;
    private final Map<Path, Inode> entries = new HashMap<>();
    private final List<EntryChange> journal = new ArrayList<>();
    private final Set<SimFile> openFiles = new LinkedHashSet<>();
    private Runnable beforeCall = () -> {};
    private boolean isMounted;

    SimVolume(Timeline time, Trace trace, Path root) {
        this.time = time;
        this.trace = trace;
        this.root = root;
        replaceFiles(Map.of());
    }

    Path root() {
        return root;
    }

    /// @param beforeEachCall may [#unmount] the volume, which fails the call
    void mount(Runnable beforeEachCall) {
        beforeCall = beforeEachCall;
        isMounted = true;
    }

    /// Fails all further calls, because the process has ended.
    void unmount() {
        isMounted = false;
        List.copyOf(openFiles).forEach(SimFile::close);
    }

    private void beginCall() throws IOException {
        if (isMounted) {
            beforeCall.run();
        }
        if (!isMounted) {
            throw new IOException("the process has ended");
        }
    }

    private void changeEntries(Path file, Consumer<Map<Path, Inode>> change) {
        change.accept(entries);
        journal.add(new EntryChange(file, change));
    }

    @Override
    public OpenFile open(Path file) throws IOException {
        beginCall();
        // The data node deletes temporary files without the volume, so an entry may be outdated.
        if (!Files.exists(file)) {
            Inode created = new Inode();
            changeEntries(file, names -> names.put(file, created));
        }
        return new SimFile(new RandomAccessFile(file.toFile(), "rw"), Objects.requireNonNull(entries.get(file)));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        beginCall();
        new SystemVolume(Runnable::run).rename(from, to);
        // A directory moves with its files.
        Map<Path, Inode> moved = new HashMap<>(entries);
        moved.keySet().removeIf(path -> !path.startsWith(from));
        changeEntries(
                to,
                names -> moved.forEach((path, inode) -> {
                    names.remove(path);
                    names.put(to.resolve(from.relativize(path)), inode);
                }));
    }

    @Override
    public void remove(Path file) throws IOException {
        beginCall();
        Files.deleteIfExists(file);
        changeEntries(file, names -> names.remove(file));
    }

    @Override
    public void makeDirectory(Path directory) throws IOException {
        beginCall();
        Files.createDirectories(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        beginCall();
        journalHardLinks(directory);
        journal.forEach(change -> change.isSynced |= change.directory.equals(directory));
    }

    /// The data node creates hard links without the volume. A power cut before this call removes them.
    private void journalHardLinks(Path directory) throws IOException {
        List<Path> unknown;
        try (Stream<Path> listed = Files.list(directory)) {
            unknown = listed.filter(path -> !entries.containsKey(path)).sorted().toList();
        }
        for (Path link : unknown) {
            for (Path original : List.copyOf(entries.keySet())) {
                if (Files.exists(original) && Files.isSameFile(link, original)) {
                    Inode shared = Objects.requireNonNull(entries.get(original));
                    changeEntries(link, names -> names.put(link, shared));
                    trace.count("hard link", 1);
                    break;
                }
            }
        }
    }

    /// Leaves what was fsynced, any of the other directory entries, and a part of each file's other writes.
    void losePower() {
        Map<Path, Inode> kept = new TreeMap<>();
        for (EntryChange change : journal) {
            if (change.isSynced || time.oneIn(2)) {
                change.apply.accept(kept);
            }
        }
        Map<Path, byte[]> files = new TreeMap<>();
        Map<Inode, byte[]> contents = new HashMap<>();
        kept.forEach((path, inode) -> files.put(path, contents.computeIfAbsent(inode, this::afterPowerCut)));
        replaceFiles(files);
    }

    private byte[] afterPowerCut(Inode inode) {
        int complete = (int) time.between(inode.synced, inode.changes.size());
        List<Change> kept = new ArrayList<>(inode.changes.subList(0, complete));
        if (complete < inode.changes.size() && inode.changes.get(complete) instanceof Write(int at, ByteBuffer bytes)) {
            trace.count("torn write", 1);
            kept.add(new Write(at, bytes.slice(0, (int) time.between(0, bytes.limit()))));
            if (time.oneIn(2)) {
                // The file has grown, but the new blocks hold zeros.
                kept.add(new Write(at + bytes.limit(), ByteBuffer.allocate(0)));
            }
        }
        byte[] content = new byte[0];
        int length = 0;
        for (Change change : kept) {
            switch (change) {
                case Write(int at, ByteBuffer bytes) -> {
                    length = Math.max(length, at + bytes.limit());
                    content = length > content.length ? Arrays.copyOf(content, 2 * length) : content;
                    bytes.get(0, content, at, bytes.limit());
                }
                case Truncation(int max) -> {
                    length = Math.min(length, max);
                    content = Arrays.copyOf(content, length);
                }
            }
        }
        return Arrays.copyOf(content, length);
    }

    /// The content of each file that was written through this volume, in the order of the paths.
    Map<Path, byte[]> files() {
        Map<Path, byte[]> files = new TreeMap<>();
        try {
            for (Path path : entries.keySet()) {
                if (Files.exists(path)) {
                    files.put(path, Files.readAllBytes(path));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return files;
    }

    /// Makes these files the whole content of the volume, and fsyncs them. Hard links become separate files.
    void replaceFiles(Map<Path, byte[]> files) {
        entries.clear();
        journal.clear();
        try {
            Files.createDirectories(root);
            try (Stream<Path> old = Files.walk(root)) {
                for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
            Files.createDirectory(root);
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                Path path = file.getKey();
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                Files.write(path, file.getValue());
                Inode inode = new Inode();
                inode.changes.add(new Write(0, ByteBuffer.wrap(file.getValue())));
                inode.synced = 1;
                changeEntries(path, names -> names.put(path, inode));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        journal.forEach(change -> change.isSynced = true);
    }

    /// Makes the files of a real directory the whole content of the volume.
    void copyFrom(Path directory) {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.filter(Files::isRegularFile).toList()) {
                files.put(root.resolve(directory.relativize(path)), Files.readAllBytes(path));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        replaceFiles(files);
    }

    private final class SimFile implements OpenFile {
        private final RandomAccessFile file;
        private final Inode inode;

        SimFile(RandomAccessFile file, Inode inode) {
            this.file = file;
            this.inode = inode;
            openFiles.add(this);
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            beginCall();
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            file.seek(position);
            file.write(copy);
            inode.changes.add(new Write(Math.toIntExact(position), ByteBuffer.wrap(copy)));
        }

        @Override
        public void truncate(long length) throws IOException {
            beginCall();
            file.setLength(Math.min(length, file.length()));
            inode.changes.add(new Truncation(Math.toIntExact(length)));
        }

        @Override
        public void sync() throws IOException {
            beginCall();
            inode.synced = inode.changes.size();
        }

        @Override
        public void close() {
            openFiles.remove(this);
            try {
                file.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
