package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Keeps test classes that start many JVMs from running at once in different forks. Linux can divide the CPU time
/// equally among sessions, and each [RunningSet] is one, so a large set would starve beside two others.
final class OneAtATime implements BeforeAllCallback {
    private static final Path LOCK_FILE = new CommittedFile("operator/target/one-at-a-time.lock").path();

    /// The store closes the channel after the class's last test, which releases the lock.
    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        FileChannel channel = FileChannel.open(LOCK_FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        context.getStore(ExtensionContext.Namespace.create(OneAtATime.class)).put(LOCK_FILE, channel);
        FileLock _ = channel.lock();
    }
}
