package io.redisreplicaset.datanode.config;

import java.util.ArrayList;
import java.util.List;

/// `save <seconds> <changes>`: an RDB save is due once both thresholds are reached.
public record SavePoint(long seconds, long changes) {
    /// Redis's default: `save 3600 1 300 100 60 10000`.
    static final List<SavePoint> DEFAULT =
            List.of(new SavePoint(3600, 1), new SavePoint(300, 100), new SavePoint(60, 10000));

    /// Parses the list of save points. No arguments, or an empty string, means no save points.
    record ListType() implements ValueType.ManyWords<List<SavePoint>> {
        private static final int MAX_POINTS = 64;
        private static final String INVALID = "Invalid save parameters";

        @Override
        public List<SavePoint> parse(List<String> words) throws ConfigException {
            List<String> numbers = new ValueType.Words().parse(words);
            if (numbers.size() % 2 != 0 || numbers.size() > 2 * MAX_POINTS) {
                throw new ConfigException(INVALID);
            }
            List<SavePoint> points = new ArrayList<>();
            for (int i = 0; i < numbers.size(); i += 2) {
                long seconds = ValueType.integer(numbers.get(i), 1, Long.MAX_VALUE, INVALID);
                long changes = ValueType.integer(numbers.get(i + 1), 0, Long.MAX_VALUE, INVALID);
                points.add(new SavePoint(seconds, changes));
            }
            return List.copyOf(points);
        }

        @Override
        public String render(List<SavePoint> value) {
            return String.join(
                    " ",
                    value.stream()
                            .map(point -> point.seconds() + " " + point.changes())
                            .toList());
        }
    }
}
