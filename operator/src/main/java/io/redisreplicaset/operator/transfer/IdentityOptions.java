package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.api.RecipientSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The option of the commands that read data files.
public final class IdentityOptions {
    @Option(
            names = "--identity",
            paramLabel = "PATH",
            description = "A file with age private keys, or a directory of such files. May be repeated.")
    private List<Path> paths = new ArrayList<>();

    public AgeKeys keys() throws IOException {
        List<AgeIdentity> identities = new ArrayList<>();
        for (Path path : paths) {
            if (!Files.exists(path)) {
                throw new IOException("--identity: expected a file or directory, got "
                        + (RecipientSyntax.mayHavePrivateKey(path.toString())
                                ? "a private key. Arguments are not secret, so save it in a file"
                                : path + ", which does not exist"));
            }
            identities.addAll(IdentityFiles.read(path));
        }
        return new AgeKeys(List.of(), identities);
    }
}
