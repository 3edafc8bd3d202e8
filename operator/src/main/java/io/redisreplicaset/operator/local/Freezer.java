package io.redisreplicaset.operator.local;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// Keeps a process stopped, by SIGSTOP.
///
/// A stopped node does not notice that `rrs local` was killed, and would stay for ever. So a shell sends the signal,
/// and sends SIGCONT when its standard input closes, by whatever cause.
final class Freezer implements AutoCloseable {
    private static final String SCRIPT =
            "trap '' HUP INT TERM PIPE; kill -s STOP \"$1\" || exit; echo; read -r _; kill -s CONT \"$1\"";
    private static final int END_SECONDS = 5;

    private final Process shell;

    /// @throws IOException the process is not stopped
    Freezer(long pid) throws IOException {
        shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "rrs-freezer", String.valueOf(pid))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (shell.getInputStream().read() < 0) {
            throw new IOException("process " + pid + " takes no signal");
        }
    }

    /// The process goes on.
    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        try {
            boolean _ = shell.waitFor(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }
}
