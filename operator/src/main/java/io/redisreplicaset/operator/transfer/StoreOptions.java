package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Which store a transfer means. Keys come as files: arguments are there for everybody to read.
final class StoreOptions {
    @Option(names = "--folder", paramLabel = "FOLDER", description = "A store on a volume.")
    private @Nullable Path folder;

    @Option(names = "--bucket", paramLabel = "NAME", description = "A store in S3.")
    private @Nullable String bucket;

    @Option(names = "--endpoint", paramLabel = "URL", description = "Default: Amazon's for the region.")
    private @Nullable String endpoint;

    @Option(names = "--region", paramLabel = "NAME", description = "Default: us-east-1.")
    private String region = "us-east-1";

    @Option(
            names = "--keys",
            paramLabel = "FOLDER",
            description =
                    "Has the files AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; may have AWS_SESSION_TOKEN and ca.crt.")
    private @Nullable Path keys;

    Archive open() throws IOException {
        if (folder != null && bucket == null) {
            return new Archive(new FolderStore(folder.toAbsolutePath().normalize()));
        }
        if (folder != null || bucket == null || keys == null) {
            throw new IOException("a store is either --folder, or --bucket with --keys");
        }
        String server = endpoint == null ? "https://s3." + region + ".amazonaws.com" : endpoint;
        return new Archive(new S3Store(S3Access.client(server, region, keys), bucket));
    }
}
