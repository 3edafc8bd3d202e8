package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Profile;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.server.files.TimedFileTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Loads the operator's settings, users and passwords at startup. There are two copies: a file mounted into the pod,
/// and a local file with what the operator last sent directly. The newer one wins, because the kubelet updates mounted
/// files up to a minute late.
public final class ProfileFiles {
    private final Settings base;
    private final Profile first;
    private final TimedFileTask disk = new TimedFileTask();

    /// Reads the profile (the operator's settings, users and passwords) and applies its directives to `settings`.
    public ProfileFiles(Settings settings) throws ConfigException {
        base = settings.copy();
        Profile given = read(settings.get(Directives.REPLICASET_PROFILE_FILE));
        Profile copy = readCopy(settings.get(Directives.REPLICASET_PROFILE_COPY));
        first = copy.serial() > given.serial() ? copy : given;
        first.putInto(settings);
    }

    private static Profile read(String path) throws ConfigException {
        try {
            return path.isEmpty() ? Profile.NONE : Profile.parse(Files.readString(Path.of(path)));
        } catch (IOException unreadable) {
            throw new ConfigException("can't read the profile " + path + ": " + PlainReason.of(unreadable));
        }
    }

    /// Reads the mounted file as it is now; [Profile#NONE] without one. Thread-safe, and may block.
    Profile readMounted() throws ConfigException {
        return read(base.get(Directives.REPLICASET_PROFILE_FILE));
    }

    private static Profile readCopy(String path) {
        try {
            return read(path);
        } catch (ConfigException absentOrCutOff) {
            // The local copy of the operator's settings is never fsynced, so a power loss can truncate or lose it.
            // Ignoring it is safe, because the kubelet then mounts the latest settings anyway.
            return Profile.NONE;
        }
    }

    /// The settings before the operator's overrides. A directive that the operator no longer sets reverts to its
    /// value here.
    Settings base() {
        return base;
    }

    /// The operator-provided settings, users and passwords that the node started with.
    Profile first() {
        return first;
    }

    /// Saves the operator's settings, users and passwords for the next startup, in a file readable only by this OS
    /// user.
    void persist(String text) throws IOException {
        String path = base.get(Directives.REPLICASET_PROFILE_COPY);
        if (path.isEmpty()) {
            return;
        }
        disk.run(() -> PrivateFile.replace(Path.of(path), text));
    }
}
