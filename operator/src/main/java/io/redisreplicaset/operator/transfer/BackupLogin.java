package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.SetUser;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The credentials with which a Job or an archiver connects to the data nodes of one set.
///
/// @param passwords those of the user `replicaset:backup`; two during a rotation
public record BackupLogin(Optional<SSLContext> tls, List<String> passwords) {
    /// Reads the mounted Secrets, which the kubelet updates.
    ///
    /// @param tlsDirectory has the data nodes' `tls.crt`, `tls.key` and `ca.crt`
    public static BackupLogin read(Path passwordFile, Optional<Path> tlsDirectory) throws IOException {
        List<String> passwords = Files.readAllLines(passwordFile);
        if (tlsDirectory.isEmpty()) {
            return new BackupLogin(Optional.empty(), passwords);
        }
        Map<String, String> files = new HashMap<>();
        for (String name : List.of(TlsSecret.CERTIFICATE, TlsSecret.KEY, TlsSecret.AUTHORITIES)) {
            files.put(name, Files.readString(tlsDirectory.get().resolve(name)));
        }
        try {
            return new BackupLogin(
                    Optional.of(Credentials.read(tlsDirectory.get().toString(), files)
                            .context()),
                    passwords);
        } catch (InvalidTlsSecretException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    public static Address address(String text) throws IOException {
        if (!text.matches(".+:[0-9]{1,5}")) {
            throw new IOException("an address: expected HOST:PORT, got " + text);
        }
        int colon = text.lastIndexOf(':');
        return new Address(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    public NodeConnection connect(Address address, Duration timeout) throws IOException {
        try {
            return NodeConnection.open(address.host(), address.port(), tls, SetUser.BACKUP, passwords, timeout);
        } catch (IOException failed) {
            throw new IOException(address.host() + ": " + PlainReason.of(failed), failed);
        }
    }

    @Override
    public String toString() {
        return "BackupLogin";
    }
}
