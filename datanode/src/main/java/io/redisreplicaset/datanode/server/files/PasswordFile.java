package io.redisreplicaset.datanode.server.files;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/// Reads passwords from files, to keep them out of the command line and the config.
public final class PasswordFile {
    /// The environment variable that names the file with the client password (`requirepass`).
    ///
    /// Only a standalone node also uses this password as `masterauth`. A node in a replica set never sends it,
    /// because an unrelated server may have been given its master's address.
    public static final String VARIABLE = "RRS_NODE_PASSWORD_FILE";

    private static final int MAX_BYTES = 512;

    private PasswordFile() {}

    /// Sets `requirepass` from the password file, and on a standalone node `masterauth` too.
    ///
    /// @param path the password file; empty or null for none
    /// @throws ConfigException the file is unreadable or holds no valid password
    public static void apply(@Nullable String path, Settings settings) throws ConfigException {
        if (path == null || path.isEmpty()) {
            return;
        }
        String password = read(VARIABLE, path);
        settings.set(Directives.REQUIRE_PASS, password);
        if (settings.get(Directives.REPLICASET_ID).isEmpty()) {
            settings.set(Directives.MASTER_AUTH, password);
        }
    }

    /// Reads the internal password with which the operator and the other nodes log in. A node in a replica set
    /// cannot start without it, because it could not tell their control commands from those of ordinary clients.
    ///
    /// @throws ConfigException the file is not configured, is unreadable, or holds no valid password
    public static InternalPassword internalPassword(Settings settings) throws ConfigException {
        String directive = Directives.REPLICASET_PASSWORD_FILE.name();
        String path = settings.get(Directives.REPLICASET_PASSWORD_FILE);
        if (path.isEmpty()) {
            throw new ConfigException(
                    directive + ": required with replicaset-id. Set it to a file with the password that the "
                            + "coordinator and peers log in with");
        }
        String password = read(directive, path);
        if (LosslessUtf8.hasRawBytes(password)) {
            throw new ConfigException(directive + ": " + path + ": the password must be valid UTF-8");
        }
        return new InternalPassword(password, new SecureRandom());
    }

    private static String read(String source, String path) throws ConfigException {
        String password;
        try {
            password = withoutLineEnd(LosslessUtf8.decode(Files.readAllBytes(Path.of(path))));
        } catch (IOException unreadable) {
            throw new ConfigException(source + ": can't read " + path + ": " + PlainReason.of(unreadable));
        }
        if (password.isEmpty() || password.length() > MAX_BYTES) {
            throw new ConfigException(source + ": " + path + ": expected a password of 1 to " + MAX_BYTES
                    + " characters, got " + password.length());
        }
        return password;
    }

    /// Strips the trailing newline that editors add.
    private static String withoutLineEnd(String text) {
        if (text.endsWith("\r\n")) {
            return text.substring(0, text.length() - 2);
        }
        return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    }
}
