package io.redisreplicaset.datanode.config;

import java.util.List;

/// `replicaof <host> <port>`, or `replicaof no one` for a master.
///
/// @param host empty for a master
public record UpstreamAddress(String host, int port) {
    public static final UpstreamAddress NONE = new UpstreamAddress("", 0);

    public boolean isNone() {
        return host.isEmpty();
    }

    record Type() implements ValueType.ManyWords<UpstreamAddress> {
        @Override
        public UpstreamAddress parse(List<String> given) throws ConfigException {
            List<String> words = new ValueType.Words().parse(given);
            if (words.isEmpty()) {
                return NONE;
            }
            if (words.size() != 2) {
                throw new ConfigException("wrong number of arguments");
            }
            if (words.get(0).equalsIgnoreCase("no") && words.get(1).equalsIgnoreCase("one")) {
                return NONE;
            }
            int port = (int) ValueType.integer(words.get(1), 0, 65535, "Invalid master port");
            return new UpstreamAddress(words.get(0), port);
        }

        @Override
        public String render(UpstreamAddress value) {
            return value.isNone() ? "" : value.host + " " + value.port;
        }
    }
}
