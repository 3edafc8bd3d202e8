package io.redisreplicaset.datanode.config;

import java.util.ArrayList;
import java.util.List;

/// Collects the errors in a configuration, so that one failed start reports them all.
public final class ConfigErrors {
    /// Limits the output if the file is no config file at all.
    private static final int MAX_SHOWN = 100;

    private final List<String> shown = new ArrayList<>();
    private int count;

    public void add(String message) {
        if (++count <= MAX_SHOWN) {
            shown.add(message);
        }
    }

    public void add(ConfigException error) {
        add(String.valueOf(error.getMessage()));
    }

    /// Fails if any configuration error was collected.
    ///
    /// @throws ConfigException lists the errors, one per line
    public void throwIfAny() throws ConfigException {
        if (count == 1) {
            throw new ConfigException(shown.getFirst());
        }
        if (count > 1) {
            throw new ConfigException(count + " errors in the configuration:\n  " + String.join("\n  ", shown)
                    + (count > MAX_SHOWN ? "\n  ..." : ""));
        }
    }
}
