package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/// Restores the data of a [SimulatedSet] by the plans of the production [RestoreTarget].
final class SimulatedRestore {
    private final ArchiveDirectory archive;
    private final Optional<Integer> shard;

    /// @param shard empty for a replica set
    SimulatedRestore(ArchiveDirectory archive, Optional<Integer> shard) {
        this.archive = archive;
        this.shard = shard;
    }

    RestoreTarget.Plan plan(RestoreTarget.Point point) throws IOException {
        return new RestoreTarget(point, shard).plan(archive, Set.of());
    }

    Optional<Long> at(long millis) {
        return to(new RestoreTarget.Point.At(Instant.ofEpochMilli(millis)));
    }

    /// Empty if the restore is refused, or meets a damaged file.
    Optional<Long> to(RestoreTarget.Point point) {
        try {
            return Optional.of(run(plan(point)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// The data at the last mark of a plan's replay.
    private static long run(RestoreTarget.Plan plan) throws IOException {
        Replay replay = plan.replay().orElseThrow();
        List<Segment> segments =
                plan.segments().stream().map(StoredSegment::segment).toList();
        long untilMillis = replay.untilMillis().orElse(Long.MAX_VALUE);
        long data = base(plan.stream(), replay);
        long marked = data;
        for (Replay.Part part : replay.parts()) {
            boolean isLast = part.equals(replay.parts().getLast());
            long reached = part.firstOffset() - 1;
            for (Segment segment : segments) {
                if (!part.overlaps(segment) || segment.lastOffset() <= reached) {
                    continue;
                }
                if (!replay.before(segment).equals(replay)) {
                    return marked;
                }
                CommandScanner scanner = scanner(plan.stream(), segment);
                long offset = segment.firstOffset() - 1;
                for (var kind = scanner.next(); kind != CommandScanner.Kind.END; kind = scanner.next()) {
                    ByteArrayOutputStream command = new ByteArrayOutputStream();
                    long length = scanner.copyTo(command);
                    boolean isMark = kind == CommandScanner.Kind.MARK;
                    offset += isMark ? 0 : length;
                    if (isMark && isLast && offset >= reached && offset <= part.lastOffset()) {
                        if (Long.parseLong(scanner.value()) > untilMillis) {
                            return marked;
                        }
                        marked = data;
                    } else if (kind == CommandScanner.Kind.WRITE && offset > reached && offset <= part.lastOffset()) {
                        String text = command.toString(US_ASCII).strip();
                        data = SimulatedSet.apply(data, Long.parseLong(text.substring(text.lastIndexOf('w') + 1)));
                    }
                }
                reached = segment.lastOffset();
            }
            marked = isLast ? marked : data;
        }
        return marked;
    }

    private static long base(StreamDirectory directory, Replay replay) throws IOException {
        try (InputStream in = directory.read(replay.base().path())) {
            String text = new String(in.readAllBytes(), US_ASCII);
            if (!text.endsWith("\n")) {
                throw new IOException("the base is truncated");
            }
            return Long.parseLong(text.strip());
        }
    }

    private static CommandScanner scanner(StreamDirectory directory, Segment segment) throws IOException {
        try (InputStream in = new GZIPInputStream(directory.read(segment.path()))) {
            return new CommandScanner(new ByteArrayInputStream(in.readAllBytes()));
        }
    }
}
