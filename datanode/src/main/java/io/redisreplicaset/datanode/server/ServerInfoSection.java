package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.server.process.Systemd;
import io.redisreplicaset.datanode.transport.TransportKind;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/// The process fields of `INFO server`.
///
/// @param file the config file; empty if there is none
record ServerInfoSection(TransportKind transport, Optional<Path> file, Systemd systemd) implements InfoSource {
    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("server")) {
            lines.add("monotonic_clock", "System.nanoTime")
                    .add("multiplexing_api", transport.name().toLowerCase(Locale.ROOT))
                    .add("process_supervised", systemd.supervises() ? "systemd" : "no")
                    .add("executable", ProcessHandle.current().info().command().orElse(""))
                    .add("config_file", file.map(Path::toString).orElse(""));
        }
    }
}
