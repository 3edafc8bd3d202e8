package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.UnixSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// Finds the data nodes' processes by the PID files that `config/torture/node` writes before it starts a node.
record NodePids(Path directory) {
    /// Returns the node's process, if it is running.
    Optional<ProcessHandle> of(String node) throws IOException {
        try {
            String number = Files.readString(directory.resolve(node + ".pid")).strip();
            return number.isEmpty() ? Optional.empty() : ProcessHandle.of(Long.parseLong(number));
        } catch (NoSuchFileException neverStarted) {
            return Optional.empty();
        }
    }

    /// Sends a signal to the node's process, unless it has already exited.
    void send(UnixSignal signal, String node) throws IOException {
        Optional<ProcessHandle> process = of(node).filter(ProcessHandle::isAlive);
        if (process.isPresent()) {
            send(signal, process.get());
        }
    }

    static void send(UnixSignal signal, ProcessHandle process) {
        try {
            signal.to(process.pid());
        } catch (IllegalStateException notTaken) {
            if (process.isAlive()) {
                throw notTaken;
            }
        }
    }
}
