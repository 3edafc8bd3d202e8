package io.redisreplicaset.operator.plugin;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A data node and the passing of time, as the probes of `kubectl rrs top` use them.
interface PacedNode {
    String name();

    List<PodReply> pipeline(List<List<byte[]>> commands) throws IOException;

    long nanos();

    void pause(Duration time) throws InterruptedException;

    default PodReply call(String... words) throws IOException {
        return pipeline(List.of(PodConnection.command(words))).getFirst();
    }

    /// The fields of an INFO section, in their order.
    default Map<String, String> info(String section) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        call("INFO", section)
                .text()
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return fields;
    }

    /// Reads a map, which RESP2 sends as an array of names and values.
    static Map<String, PodReply> fields(PodReply map) throws ProtocolException {
        List<PodReply> flat = map.elements();
        Map<String, PodReply> fields = new HashMap<>();
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            fields.put(flat.get(i).text(), flat.get(i + 1));
        }
        return fields;
    }

    /// An integer of [#fields]; 0 if it is missing.
    static long number(Map<String, PodReply> fields, String name) throws ProtocolException {
        PodReply value = fields.get(name);
        return value == null ? 0 : value.number();
    }

    static PacedNode of(PodConnection connection) {
        return new PacedNode() {
            @Override
            public String name() {
                return connection.pod();
            }

            @Override
            public List<PodReply> pipeline(List<List<byte[]>> commands) throws IOException {
                return connection.pipeline(commands);
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                Thread.sleep(time);
            }
        };
    }
}
