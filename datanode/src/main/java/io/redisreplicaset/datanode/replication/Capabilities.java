package io.redisreplicaset.datanode.replication;

import java.util.List;
import java.util.stream.Stream;

/// The data types that a data node or a set can hold, each named by its capability, such as `json`. Later releases
/// add names, so unknown ones are kept.
public record Capabilities(List<String> names) {
    public static final Capabilities NONE = new Capabilities(List.of());

    public Capabilities {
        names = names.stream().distinct().sorted().toList();
    }

    public static Capabilities parse(String text) {
        return new Capabilities(
                Stream.of(text.split(",", -1)).filter(name -> !name.isEmpty()).toList());
    }

    public boolean has(String name) {
        return names.contains(name);
    }

    /// The names, separated by commas.
    public String text() {
        return String.join(",", names);
    }
}
