package io.redisreplicaset.datanode.config;

import java.util.List;

/// A byte count or a percentage of `maxmemory`: `100mb`, `5%`.
///
/// @param bytes 0 for a percentage or for no limit
/// @param percent the percentage of `maxmemory`; 0 for a byte count
public record BytesOrPercent(long bytes, int percent) {
    public static final BytesOrPercent NONE = new BytesOrPercent(0, 0);

    public boolean isNone() {
        return bytes == 0 && percent == 0;
    }

    /// Returns this amount in bytes, converting a percentage if necessary.
    ///
    /// @param totalBytes the total that the percentage applies to
    public long bytesOf(long totalBytes) {
        return percent == 0 ? bytes : (long) (totalBytes / 100.0 * percent);
    }

    record Type() implements ValueType<BytesOrPercent> {
        private static final int ALL = 100;
        private static final String INVALID = "argument must be a memory or percent value";

        @Override
        public BytesOrPercent parse(List<String> words) throws ConfigException {
            String word = words.getFirst();
            if (!word.endsWith("%")) {
                return new BytesOrPercent(bytes(word), 0);
            }
            int percent = (int) ValueType.integer(word.substring(0, word.length() - 1), 0, Integer.MAX_VALUE, INVALID);
            if (percent > ALL) {
                throw new ConfigException("percentage argument must be less or equal to " + ALL);
            }
            return new BytesOrPercent(0, percent);
        }

        private static long bytes(String word) throws ConfigException {
            try {
                return ValueType.bytes(word);
            } catch (ConfigException noMemory) {
                throw new ConfigException(INVALID);
            }
        }

        @Override
        public String render(BytesOrPercent value) {
            return value.percent == 0 ? Long.toString(value.bytes) : value.percent + "%";
        }
    }
}
