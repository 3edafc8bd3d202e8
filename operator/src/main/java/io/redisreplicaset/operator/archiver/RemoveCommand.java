package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Lineage;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `rrs archive remove`, which checks that an [ArchiveRemoval] is what the user wants, and runs it.
@Command(
        name = "remove",
        description = "Deletes the archive of a deleted set. Without --yes it only shows what it would delete.")
final class RemoveCommand extends ArchiveSubcommand {
    /// Several times `IdlePace.MAX_PERIOD`, the longest that an archiver with a master writes no file.
    private static final Duration MIN_SILENCE = Duration.ofHours(1);

    @Option(names = "--yes", description = "Deletes the files.")
    private boolean isConfirmed;

    @Option(
            names = "--set-is-deleted",
            description = "Accepts an archive that was written in the last hour. Make sure that its archiver is gone.")
    private boolean isSetDeleted;

    @Override
    protected String run() throws IOException {
        ArchiveDirectory archive = openArchive(AgeKeys.NONE);
        // A shard's directory has the layout of a replica set's archive.
        if (archive.path().matches("(.*/)?shard-\\d{1,2}")) {
            throw new IOException("--path: expected a whole archive, got a shard of one: " + archive.path());
        }
        ArchiveRemoval removal = new ArchiveRemoval(archive);
        ArchiveRemoval.Survey survey = removal.survey();
        if (survey.files() == 0) {
            throw new IOException(noArchive(archive));
        }
        Instant written = Instant.ofEpochMilli(survey.lastMillis());
        Instant silentFrom = written.plus(MIN_SILENCE);
        if (!isSetDeleted && Instant.now().isBefore(silentFrom)) {
            String inUse = archive.path() + " may still be in use: it has a file of " + written
                    + ". Delete its set or turn off its archiving. Then wait until " + silentFrom
                    + ", or pass --set-is-deleted";
            if (isConfirmed) {
                throw new IOException(inUse);
            }
            print("Warning: " + inUse);
        }
        print("Archive " + archive.path() + " has " + survey.files() + " files of " + survey.bytes() + " bytes"
                + (survey.lastMillis() > 0 ? ", the last of " + written : "") + ".");
        if (survey.foreignFiles() > 0) {
            print("Other files in its directory, which stay: " + survey.foreignFiles() + ".");
        }
        consequences(archive).forEach(this::print);
        if (!isConfirmed) {
            return "Nothing was deleted. To delete this archive for good, add --yes";
        }
        long deleted = removal.run();
        try {
            archive.store()
                    .abortUploads(
                            archive.path() + "/",
                            upload -> ArchiveFile.parse(
                                            upload.substring(archive.path().length() + 1))
                                    .isPresent());
        } catch (Store.CleanupRefused refused) {
            print("Warning: " + refused.getMessage());
        }
        return "Deleted the " + deleted + " files of " + archive.path();
    }

    /// A set's path is refused even if it has one archive: after the set is re-created, it means another.
    private static String noArchive(ArchiveDirectory path) throws IOException {
        List<String> inside = new ArrayList<>();
        for (ArchiveDirectory archive : path.archives()) {
            if (!new ArchiveFamily(archive).isEmpty()) {
                inside.add(archive.path());
            }
        }
        return inside.isEmpty()
                ? "the store has no archive at " + path.path()
                : "--path: expected one archive, got the directory of a set. Name " + String.join(" or ", inside);
    }

    /// The credentials may not reach the archives beside this one.
    private static List<String> consequences(ArchiveDirectory archive) {
        ArchiveFamily family = new ArchiveFamily(archive);
        try {
            return consequences(family.lineage(), family.name());
        } catch (IOException refused) {
            return List.of("The set's other archives cannot be listed: " + PlainReason.of(refused));
        }
    }

    /// Says what the removal of one archive means for the others of its set.
    static List<String> consequences(Lineage lineage, String name) {
        List<String> sentences = new ArrayList<>();
        for (Lineage.Member child : lineage.members()) {
            if (child.parent().filter(parent -> parent.name().equals(name)).isPresent()) {
                sentences.add(child.name() + " continues it, and stays. "
                        + (child.isRestorable()
                                ? "That archive restores its own windows without this one."
                                : "That archive has nothing to restore yet."));
            }
        }
        List<String> heads = new Lineage(lineage.members().stream()
                        .filter(member -> !member.name().equals(name))
                        .toList())
                .heads();
        if (heads.size() > 1) {
            sentences.add("Without it, a restore of the set's latest point must name one of " + String.join(", ", heads)
                    + ".");
        } else if (heads.size() == 1 && !heads.equals(lineage.heads())) {
            sentences.add(
                    "Without it, a restore of the set's latest point gives the data of " + heads.getFirst() + ".");
        }
        return sentences;
    }
}
