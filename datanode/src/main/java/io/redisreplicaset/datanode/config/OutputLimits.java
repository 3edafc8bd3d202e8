package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// `client-output-buffer-limit <class> <hard> <soft> <soft seconds>` for the three classes of client.
public record OutputLimits(Limit normal, Limit replica, Limit pubsub) {
    private static final long MB = 1024L * 1024;

    static final OutputLimits DEFAULT =
            new OutputLimits(new Limit(0, 0, 0), new Limit(256 * MB, 64 * MB, 60), new Limit(32 * MB, 8 * MB, 60));

    /// The output buffer limits of one client class.
    ///
    /// @param hardBytes the output size at which the client is disconnected immediately; 0 for no limit
    /// @param softBytes the output size that the client may exceed for at most `softSeconds`; 0 for no limit
    public record Limit(long hardBytes, long softBytes, long softSeconds) {}

    /// Parses one or more groups of `<class> <hard> <soft> <soft seconds>`. A client class that is not listed gets
    /// its default limits.
    record Type() implements ValueType.ManyWords<OutputLimits> {
        @Override
        public OutputLimits parse(List<String> words) throws ConfigException {
            List<String> parts = new ValueType.Words().parse(words);
            if (parts.isEmpty() || parts.size() % 4 != 0) {
                throw new ConfigException("Wrong number of arguments in buffer limit configuration.");
            }
            OutputLimits limits = DEFAULT;
            for (int i = 0; i < parts.size(); i += 4) {
                limits = limits.with(parts.get(i), limit(parts.subList(i + 1, i + 4)));
            }
            return limits;
        }

        @Override
        public String render(OutputLimits value) {
            return "normal " + text(value.normal) + " slave " + text(value.replica) + " pubsub " + text(value.pubsub);
        }

        private static Limit limit(List<String> words) throws ConfigException {
            try {
                long seconds = Long.parseLong(words.get(2));
                if (seconds >= 0) {
                    return new Limit(ValueType.bytes(words.get(0)), ValueType.bytes(words.get(1)), seconds);
                }
            } catch (NumberFormatException | ConfigException notInteger) {
                // One of the limits is not a valid number. The error is thrown below.
            }
            throw new ConfigException("Error in hard, soft or soft_seconds setting in buffer limit configuration.");
        }

        private static String text(Limit limit) {
            return limit.hardBytes + " " + limit.softBytes + " " + limit.softSeconds;
        }
    }

    /// Returns a copy with a new limit for one client class (`normal`, `replica` or `pubsub`). The others are kept,
    /// because `CONFIG SET` need not list every class.
    OutputLimits with(String className, Limit limit) throws ConfigException {
        return switch (Ascii.lowerCase(className)) {
            case "normal" -> new OutputLimits(limit, replica, pubsub);
            case "slave", "replica" -> new OutputLimits(normal, limit, pubsub);
            case "pubsub" -> new OutputLimits(normal, replica, limit);
            default -> throw new ConfigException("Invalid client class specified in buffer limit configuration.");
        };
    }
}
