package io.redisreplicaset.datanode.server.sentinel;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.ConfigControl;
import io.redisreplicaset.datanode.config.ConfigRewriter;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.sentinel.SentinelDisk;
import io.redisreplicaset.datanode.sentinel.SentinelFile;
import io.redisreplicaset.datanode.server.files.ConfigOnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `sentinel.conf` on disk.
final class SentinelConf implements SentinelDisk {
    private final NodeLog log;
    private final Settings settings;
    private final ConfigControl configControl;
    private final AccessControl access;
    private final ConfigOnDisk file;
    private final Path directory;
    private List<String> lastWritten = List.of();
    private boolean isFailing;

    /// The file's `loglevel` is left alone until a command changes it, so that a command-line option is not saved.
    private boolean isLogLevelChanged;

    /// @param directory the base directory for relative script paths
    SentinelConf(
            Environment env, ConfigControl configControl, AccessControl access, ConfigOnDisk file, Path directory) {
        this.log = env.log();
        this.settings = env.settings();
        this.configControl = configControl;
        this.access = access;
        this.file = file;
        this.directory = directory;
    }

    @Override
    public boolean save(List<List<String>> lines) {
        try {
            List<String> text = ConfigRewriter.withUsers(SentinelFile.rewrite(read(), lines), access.linesForConfig());
            if (isLogLevelChanged) {
                text = ConfigRewriter.withSetting(text, settings, Directives.LOG_LEVEL);
            }
            file.write(text);
            lastWritten = text;
            if (isFailing) {
                log.warning("Saving the config file works again");
            }
            isFailing = false;
        } catch (IOException failed) {
            if (!isFailing) {
                log.warning("Can't save the config file; this Sentinel will not vote until it can: "
                        + PlainReason.of(failed));
            }
            isFailing = true;
        }
        return !isFailing;
    }

    /// Reads `sentinel.conf`. If the file was deleted or emptied, returns what was last written. Otherwise the next
    /// rewrite would lose `bind` and `requirepass`, and a restart would listen on all interfaces without a
    /// password.
    private List<String> read() throws IOException {
        try {
            List<String> lines = file.read();
            return lines.stream().map(ConfigText::setting).allMatch(Optional::isEmpty) && !lastWritten.isEmpty()
                    ? lastWritten
                    : lines;
        } catch (NoSuchFileException removed) {
            return lastWritten;
        }
    }

    @Override
    public String logLevel() {
        return settings.get(Directives.LOG_LEVEL);
    }

    @Override
    public void logLevel(String level) {
        configControl.set(List.of(Directives.LOG_LEVEL.name(), level), false);
        isLogLevelChanged = true;
    }

    @Override
    public boolean isExecutable(String path) {
        try {
            Path script = directory.resolve(path);
            return Files.isRegularFile(script) && Files.isExecutable(script);
        } catch (InvalidPathException noPath) {
            return false;
        }
    }
}
