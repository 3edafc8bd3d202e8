package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.StoreCommand;
import java.io.IOException;
import picocli.CommandLine.Option;

/// A command that works on one path of a store.
abstract class ArchiveSubcommand extends StoreCommand {
    @Option(
            names = "--path",
            required = true,
            paramLabel = "PATH",
            description =
                    "The archive's directory in the store, or its URL. To list, verify or restore, that of its set"
                            + " will do.")
    private String path = "";

    final ArchiveDirectory openArchive(AgeKeys keys) throws IOException {
        return new ArchiveDirectory(openStore(), storePath(path), keys);
    }
}
