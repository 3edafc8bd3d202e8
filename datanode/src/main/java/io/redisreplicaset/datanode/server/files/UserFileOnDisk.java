package io.redisreplicaset.datanode.server.files;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The ACL file configured by `aclfile`.
record UserFileOnDisk(Path file, TimedFileTask disk) implements AccessControl.UserFile {
    UserFileOnDisk(Path file) {
        this(file, new TimedFileTask());
    }

    @Override
    public String path() {
        return file.toString();
    }

    @Override
    public byte[] read() throws IOException {
        try {
            return disk.run(() -> Files.readAllBytes(file));
        } catch (IOException refused) {
            throw new IOException(DiskErrorText.of(refused), refused);
        }
    }

    @Override
    public void write(byte[] text) throws IOException {
        disk.run(() -> ConfigOnDisk.replace(file, text));
    }
}
