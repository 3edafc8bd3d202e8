package io.redisreplicaset.operator.local;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// Suspends a process with SIGSTOP.
///
/// A suspended node would never notice that `rrs local` was killed, and would never exit. A separate shell therefore
/// sends SIGSTOP, and sends SIGCONT when its standard input closes for any reason.
final class Freezer implements AutoCloseable {
    private static final String SCRIPT =
            "trap '' HUP INT TERM PIPE; kill -s STOP \"$1\" || exit; echo; read -r _; kill -s CONT \"$1\"";
    private static final int END_SECONDS = 5;

    private final Process shell;

    /// Suspends the process with this PID.
    ///
    /// @throws IOException if the process could not be suspended
    Freezer(long pid) throws IOException {
        shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "rrs-freezer", String.valueOf(pid))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (shell.getInputStream().read() < 0) {
            throw new IOException("process " + pid + " could not be suspended with SIGSTOP");
        }
    }

    /// Resumes the process with SIGCONT.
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
