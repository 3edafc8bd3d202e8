package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The data directory and the pid file.
///
/// @param pidFile an empty path if there is none
public record ProcessFiles(Path directory, Path pidFile) {
    /// Validates the data directory, makes `dir` absolute, and determines the pid file's path.
    ///
    /// @throws IOException the data directory is missing or not writable
    public static ProcessFiles prepare(Settings settings) throws IOException {
        Path directory = Path.of(settings.get(Directives.DIR)).toAbsolutePath().normalize();
        if (!Files.isDirectory(directory)) {
            throw new IOException("Can't use dir '" + directory + "': no such directory");
        }
        if (!Files.isWritable(directory)) {
            throw new IOException("Can't use dir '" + directory + "': not writable");
        }
        // Store the absolute path, so that the data's location no longer depends on the working directory.
        settings.set(Directives.DIR, directory.toString());
        String pidFile = settings.get(Directives.PID_FILE);
        return new ProcessFiles(directory, pidFile.isEmpty() ? Path.of("") : directory.resolve(pidFile));
    }

    /// As in Redis, failing to write the pid file is not fatal.
    public void writePid(NodeLog log) {
        if (!pidFile.toString().isEmpty()) {
            try {
                Files.writeString(pidFile, ProcessHandle.current().pid() + "\n");
            } catch (IOException refused) {
                log.warning("Can't write the pid file " + pidFile + ": " + DiskErrorText.of(refused));
            }
        }
    }

    public void removePid() {
        if (!pidFile.toString().isEmpty()) {
            // A stale pid file is misleading. Failure to delete it is ignored, because the process is exiting.
            boolean _ = pidFile.toFile().delete();
        }
    }
}
