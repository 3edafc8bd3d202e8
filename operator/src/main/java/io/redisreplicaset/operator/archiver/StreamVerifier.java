package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamOutline;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.MissingKeyException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks the bases and segments of one stream, as it lists them. Damage is only suspected until a later listing shows
/// that retention has not deleted the file meanwhile.
final class StreamVerifier {
    /// @param timeline of the files that are not damaged
    record Result(Timeline timeline, List<Damage> damage) {}

    /// @param number that of the last segment that it concerns
    private record Suspect(long number, Damage damage) {}

    private final StreamDirectory stream;
    private final VerifyScope scope;
    private final VerifyReport report;
    private final Timeline timeline = new Timeline();
    private final List<Suspect> suspects = new ArrayList<>();
    private Optional<Segment> first = Optional.empty();
    private boolean hasReachedScope;
    private long previousNumber;

    /// The last label so far.
    private long millis;

    StreamVerifier(StreamDirectory stream, VerifyScope scope, VerifyReport report) {
        this.stream = stream;
        this.scope = scope;
        this.report = report;
    }

    /// @param indexed from before any listing; it shows losses that leave no trace in one
    Result run(Optional<ArchiveIndex.Entry> indexed) throws IOException {
        Set<String> marked = stream.marked();
        BaseVerifier bases = new BaseVerifier(stream, report);
        List<Base> intact = bases.check(scope, marked);
        try (FetchAhead files = new FetchAhead(stream)) {
            stream.store().list(stream.path() + Segment.DIRECTORY, (name, bytes) -> {
                Optional<Segment> segment = Segment.parse(Segment.DIRECTORY + name);
                if (segment.isPresent()) {
                    boolean isMarked = marked.contains(stream.path() + Segment.DIRECTORY + name);
                    queue(files, segment.get(), bytes, isMarked);
                }
                return true;
            });
            files.finish();
        }
        // A timeline keeps the bases of the runs that it knows, so they follow the segments.
        intact.forEach(timeline::add);
        Optional<Base> stranded = intact.stream()
                .min(Comparator.comparingLong(Base::millis))
                .filter(oldest -> scope.includes(oldest) && isBeforeLog(oldest));
        if (stranded.isPresent()) {
            bases.suspect(
                    stranded.get(),
                    "the segments that follow " + stream.path() + stranded.get().path() + " are missing",
                    false);
        }
        List<Damage> damage = new ArrayList<>(bases.confirm());
        if (indexed.isPresent()) {
            StreamOutline outline = indexed.get().outline();
            suspectEnd(outline.log().lastNumber());
            outline.bases().stream()
                    .filter(base -> bases.isGone(base) && scope.includes(base) && wouldEndGap(base))
                    .map(base -> new Damage(
                            "the store has no " + stream.path() + base.path(),
                            new Window(base.millis(), base.millis()),
                            Optional.empty()))
                    .forEach(damage::add);
        }
        damage.addAll(confirm());
        damage.sort(Comparator.comparingLong(each -> each.times().fromMillis()));
        return new Result(timeline, damage);
    }

    /// Suspects the segments after the last that was listed, up to one that is known to have been written.
    private void suspectEnd(long writtenNumber) throws IOException {
        if (first.isPresent() && previousNumber < writtenNumber && millis < scope.toMillis()) {
            suspect(writtenNumber, new Damage(missing(writtenNumber), after(millis, Long.MAX_VALUE), Optional.empty()));
        }
    }

    /// Whether the log has a base's time but cannot restore it, although an earlier time has not expired.
    private boolean wouldEndGap(Base base) {
        Windows windows = timeline.windows();
        return timeline.hasSegmentAt(base.millis())
                && !windows.contains(base.millis())
                && windows.until(base.millis()).endMillis().isPresent();
    }

    /// Retention deletes a base before its segments, so something else has deleted the beginning of the log.
    private boolean isBeforeLog(Base base) {
        return first.filter(segment -> segment.number() > 1)
                        .flatMap(Segment::times)
                        .filter(times -> base.millis() < times.fromMillis())
                        .isPresent()
                && timeline.to(base.position()).isEmpty();
    }

    private void queue(FetchAhead files, Segment segment, long bytes, boolean isMarked) throws IOException {
        Window times = segment.times().orElse(new Window(millis, millis));
        hasReachedScope |= !scope.beginsAfter(segment);
        boolean isInScope = hasReachedScope && segment.number() <= scope.lastNumber();
        if (isInScope && first.isPresent() && segment.number() > previousNumber + 1) {
            Damage gap = new Damage(missing(segment.number() - 1), after(millis, times.fromMillis()), Optional.empty());
            suspect(segment.number() - 1, gap);
        }
        first = first.or(() -> Optional.of(segment));
        previousNumber = segment.number();
        millis = times.toMillis();

        if (isInScope && isMarked) {
            String problem = stream.path() + segment.path() + " is marked as damaged";
            suspect(segment.number(), new Damage(problem, after(times.fromMillis(), millis), Optional.empty()));
        } else if (isInScope) {
            files.add(segment.path(), bytes, file -> read(segment, times, bytes, file));
        } else if (!isMarked) {
            files.then(() -> timeline.add(segment));
        }
    }

    private String missing(long lastNumber) {
        String log = stream.path() + Segment.DIRECTORY;
        return lastNumber == previousNumber + 1
                ? "segment " + lastNumber + " is missing from " + log
                : "segments " + (previousNumber + 1) + " to " + lastNumber + " are missing from " + log;
    }

    /// The mark at which a segment begins is also the end of the one before it.
    private static Window after(long markMillis, long toMillis) {
        return new Window(markMillis + 1, Math.max(markMillis + 1, toMillis));
    }

    private void read(Segment segment, Window times, long bytes, FetchAhead.Source file) throws IOException {
        report.checked(VerifyReport.Kind.SEGMENT, times.fromMillis(), bytes);
        try {
            CheckedFile.readSegment(stream, segment, file, commands -> requireOffsets(segment, commands));
            timeline.add(segment);
        } catch (MissingKeyException encrypted) {
            report.undecrypted(encrypted);
            timeline.add(segment);
        } catch (DamagedFileException damage) {
            // A restore needs only the name of a segment without commands, and a mark would take that away.
            boolean isNeeded = segment.lastOffset() >= segment.firstOffset();
            if (!isNeeded) {
                timeline.add(segment);
            }
            suspect(
                    segment.number(),
                    new Damage(
                            String.valueOf(damage.getMessage()),
                            isNeeded ? after(times.fromMillis(), times.toMillis()) : times,
                            Optional.of(segment.path()).filter(_ -> isNeeded)));
        }
    }

    private static void requireOffsets(Segment segment, InputStream commands) throws IOException {
        CommandScanner scanner = new CommandScanner(commands);
        long offset = segment.firstOffset() - 1;
        for (CommandScanner.Kind kind = scanner.next(); kind != CommandScanner.Kind.END; kind = scanner.next()) {
            long length = scanner.skip();
            offset += kind == CommandScanner.Kind.MARK ? 0 : length;
        }
        if (offset != segment.lastOffset()) {
            throw new ProtocolException("expected it to end at offset " + segment.lastOffset() + ", got " + offset);
        }
    }

    private void suspect(long number, Damage damage) throws IOException {
        suspects.add(new Suspect(number, damage));
        report.requireFewerThanMax(suspects.size(), damage.problem());
    }

    /// Retention deletes segments from the oldest on, so it explains all before the first that is left.
    private List<Damage> confirm() throws IOException {
        if (suspects.isEmpty()) {
            return List.of();
        }
        long firstNumber = firstNumber();
        List<Damage> confirmed = suspects.stream()
                .filter(suspect -> suspect.number >= firstNumber)
                .map(Suspect::damage)
                .toList();
        report.expired(suspects.size() - confirmed.size());
        return confirmed;
    }

    private long firstNumber() throws IOException {
        List<Segment> found = new ArrayList<>();
        stream.store().list(stream.path() + Segment.DIRECTORY, (name, _) -> {
            Segment.parse(Segment.DIRECTORY + name).ifPresent(found::add);
            return found.isEmpty();
        });
        return found.isEmpty() ? Long.MAX_VALUE : found.getFirst().number();
    }
}
