package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lists parts of one stream's segments, with requests that do not depend on how many others there are. All listings
/// include the segments that are marked as damaged.
record LogDirectory(StreamDirectory stream) {
    private static final int PAGES_PER_DIRECTORY = Segment.PER_DIRECTORY / Segment.PER_PAGE;

    List<StoredSegment> page(long page) throws IOException {
        List<StoredSegment> segments = new ArrayList<>();
        stream.forEachSegment(
                Segment.pagePrefix(page), (segment, bytes) -> segments.add(new StoredSegment(segment, bytes)));
        return segments;
    }

    /// Visits the files from the page of a segment number on, by their paths in the stream's directory. In the last
    /// directory, an empty page after a file ends the log.
    void forEachFileFrom(long number, Store.Visitor visitor) throws IOException {
        List<Long> directories = directories();
        boolean hasSeenFile = false;
        for (long directory : directories) {
            long first = Math.max(Segment.page(number), directory * PAGES_PER_DIRECTORY);
            for (long page = first; page < (directory + 1) * PAGES_PER_DIRECTORY; page++) {
                Walk walk = new Walk(visitor);
                stream.list(Segment.pagePrefix(page), walk);
                boolean isEnd = walk.isEmpty && hasSeenFile && directory == directories.getLast();
                if (!walk.continues || isEnd) {
                    return;
                }
                hasSeenFile |= !walk.isEmpty && directory == directories.getLast();
            }
        }
    }

    private static final class Walk implements Store.Visitor {
        private final Store.Visitor visitor;
        boolean isEmpty = true;
        boolean continues = true;

        Walk(Store.Visitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public boolean visit(String name, long bytes) throws IOException {
            isEmpty = false;
            continues = visitor.visit(name, bytes);
            return continues;
        }
    }

    /// The first segment with this number or a later one.
    Optional<Segment> firstFrom(long number) throws IOException {
        List<Segment> first = new ArrayList<>();
        forEachFileFrom(number, (name, _) -> {
            Segment.parse(name).filter(segment -> segment.number() >= number).ifPresent(first::add);
            return first.isEmpty();
        });
        return first.stream().findFirst();
    }

    /// The last segment. It lists only the last directory that has one.
    Optional<Segment> last() throws IOException {
        List<Segment> last = new ArrayList<>();
        List<Long> directories = directories();
        for (int i = directories.size() - 1; i >= 0 && last.isEmpty(); i--) {
            stream.forEachSegment(Segment.directory(directories.get(i) * Segment.PER_DIRECTORY), (segment, _) -> {
                last.clear();
                last.add(segment);
            });
        }
        return last.stream().findFirst();
    }

    private List<Long> directories() throws IOException {
        return stream.store().subdirectories(stream.path() + Segment.DIRECTORY).stream()
                .filter(name -> name.matches("\\d{8}"))
                .map(Long::valueOf)
                .toList();
    }
}
