package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.RestoreRecord;
import picocli.CommandLine.Option;

/// The options by which the operator tells one restore from another.
public final class RestoreRequestOptions {
    @Option(names = "--request", paramLabel = "TEXT", description = "A name for the restore, kept with the data.")
    private String text = "";

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Replaces an earlier restore with another ID, unless its node has voted in an election."
                    + " Only for a member of a set.")
    private String id = "";

    public RestoreRecord.Request request() {
        return new RestoreRecord.Request(text, id);
    }
}
