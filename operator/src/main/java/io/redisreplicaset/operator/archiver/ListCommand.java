package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.ArchiveText;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.transfer.AgeKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;

/// `rrs archive list`.
@Command(name = "list", description = "Prints the restorable windows, flushes and losses of the archives at a path.")
final class ListCommand extends ArchiveSubcommand {
    @Override
    protected String run() throws IOException {
        ArchiveDirectory path = openArchive(AgeKeys.NONE);
        List<String> blocks = new ArrayList<>();
        for (ArchiveContents listed : ArchiveContents.listAll(path, Set.of())) {
            ArchiveContents archive = listed.withoutEmptySegments();
            List<String> lines = ArchiveText.lines(
                    archive.windows().list().stream().map(Window::status).toList(),
                    archive.flushes().stream()
                            .map(flush -> ArchiveReport.Entry.of(
                                            flush, archive.cuts().isPresent())
                                    .status())
                            .toList(),
                    archive.losses());
            String parent = archive.family()
                    .parent()
                    .map(its -> ", which continues " + its.name())
                    .orElse("");
            blocks.add("Archive " + archive.directory().path() + parent + "\n\n" + String.join("\n", lines));
        }
        if (blocks.isEmpty()) {
            throw new IOException("the store has no archive at " + path.path());
        }
        return String.join("\n\n", blocks);
    }
}
