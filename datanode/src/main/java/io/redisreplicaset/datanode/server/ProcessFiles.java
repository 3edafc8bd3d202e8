package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.NodeLog;
import io.redisreplicaset.datanode.persistence.disk.DiskReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The data folder and the pid file.
///
/// @param pidFile empty path for none
record ProcessFiles(Path folder, Path pidFile) {
    /// @throws IOException the data folder is not there, or can't be written
    static ProcessFiles prepare(Settings settings) throws IOException {
        Path folder = Path.of(settings.get(Directives.DIR)).toAbsolutePath().normalize();
        if (!Files.isDirectory(folder)) {
            throw new IOException("Can't use dir '" + folder + "': no such folder");
        }
        if (!Files.isWritable(folder)) {
            throw new IOException("Can't use dir '" + folder + "': it can't be written");
        }
        // Later changes of the working folder, or of nothing at all, must not move the data.
        settings.set(Directives.DIR, folder.toString());
        return new ProcessFiles(folder, Path.of(settings.get(Directives.PID_FILE)));
    }

    /// As in Redis, a pid file that can't be written keeps no data from being served.
    void writePid(NodeLog log) {
        if (!pidFile.toString().isEmpty()) {
            try {
                Files.writeString(pidFile, ProcessHandle.current().pid() + "\n");
            } catch (IOException refused) {
                log.warning("Can't write the pid file " + pidFile + ": " + DiskReason.of(refused));
            }
        }
    }

    void removePid() {
        if (!pidFile.toString().isEmpty()) {
            // Left behind it only misleads; there is nobody to tell any more.
            boolean _ = pidFile.toFile().delete();
        }
    }
}
