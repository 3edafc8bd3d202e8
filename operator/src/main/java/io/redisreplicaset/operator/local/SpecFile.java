package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.AnyManifest;
import io.redisreplicaset.operator.api.Manifest;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The user's manifest, reloaded on change: saving the file applies it.
///
/// New content counts only after two identical reads, because an editor may be in the middle of writing.
final class SpecFile {
    private final Path file;
    private final Consumer<String> notices;
    private List<String> lastNotices = List.of();
    private Content validated = new Content("", true);
    private Content lastSeen = validated;
    private @Nullable HasMetadata accepted;
    private long generation;

    /// The result of one read of the manifest.
    ///
    /// @param text the file's content, or the error message if it cannot be read
    private record Content(String text, boolean isThere) {}

    /// @param notices receives each new warning: of objects that are left out, and of empty fields
    SpecFile(Path file, Consumer<String> notices) {
        this.file = file;
        this.notices = notices;
    }

    /// The result of reading the manifest.
    sealed interface Reading {
        /// The manifest is unchanged.
        record Same() implements Reading {}

        /// The manifest has changed and is valid.
        record Applied(HasMetadata set) implements Reading {}

        /// The manifest is invalid or unreadable; the previous spec stays in effect.
        record Refused(String why) implements Reading {}
    }

    /// Reads the manifest at startup, without waiting for a second identical read.
    ///
    /// @throws LocalRunException if the file is missing or invalid
    HasMetadata first() throws LocalRunException {
        return switch (validate(content())) {
            case Reading.Applied(HasMetadata set) -> set;
            case Reading.Refused(String why) -> throw new LocalRunException(why);
            case Reading.Same() -> throw new IllegalStateException("the first reading is always a new one");
        };
    }

    /// Polls the manifest for changes.
    Reading read() {
        Content content = content();
        boolean isStable = content.equals(lastSeen);
        lastSeen = content;
        return isStable && !content.equals(validated) ? validate(content) : new Reading.Same();
    }

    private Content content() {
        try {
            return new Content(Files.readString(file), true);
        } catch (NoSuchFileException missing) {
            return new Content("there is no file " + file, false);
        } catch (AccessDeniedException denied) {
            return new Content(file + " cannot be read: no permission", false);
        } catch (MalformedInputException binary) {
            return new Content(file + " cannot be read: it is not UTF-8 text", false);
        } catch (IOException unreadable) {
            return new Content(file + " cannot be read: " + PlainReason.of(unreadable), false);
        }
    }

    private Reading validate(Content content) {
        validated = content;
        lastSeen = content;
        if (!content.isThere()) {
            return new Reading.Refused(content.text());
        }
        List<String> leftOut = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Reading reading = switch (AnyManifest.read(content.text(), leftOut::add, warnings::add)) {
            case Manifest.Refused(List<Problem> problems) ->
                new Reading.Refused(file + ": " + Problem.sentences(problems));
            case AnyManifest.Sharded(RedisShardedSet set) -> accept(set, LocalRules.problems(set, accepted));
            case Manifest.Accepted(RedisReplicaSet set) -> accept(set, LocalRules.problems(set, accepted));
        };
        if (reading instanceof Reading.Applied(HasMetadata set)) {
            if (!leftOut.isEmpty()) {
                warnings.add(
                        "left out " + String.join(", ", leftOut) + " (rrs local runs only the " + set.getKind() + ")");
            }
            report(warnings);
        }
        return reading;
    }

    private Reading accept(HasMetadata set, List<Problem> ofSpec) {
        HasMetadata before = accepted;
        List<Problem> problems = new ArrayList<>(ofSpec);
        if (before != null) {
            if (!before.getKind().equals(set.getKind())) {
                problems.add(new Problem("kind", before.getKind() + " (a running set keeps its kind)", set.getKind()));
            }
            String name = before.getMetadata().getName();
            if (!name.equals(set.getMetadata().getName())) {
                problems.add(new Problem(
                        "metadata.name",
                        name + " (a running set cannot be renamed)",
                        set.getMetadata().getName()));
            }
        }
        if (!problems.isEmpty()) {
            return new Reading.Refused(file + ": " + Problem.sentences(problems));
        }
        set.getMetadata().setGeneration(++generation);
        accepted = set;
        return new Reading.Applied(set);
    }

    private void report(List<String> warnings) {
        warnings.stream()
                .filter(warning -> !lastNotices.contains(warning))
                .forEach(warning -> notices.accept(file + ": " + warning));
        lastNotices = warnings;
    }
}
