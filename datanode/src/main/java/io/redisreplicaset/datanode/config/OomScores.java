package io.redisreplicaset.datanode.config;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `oom-score-adj-values`: the Linux OOM killer score adjustment for each role.
///
/// @param saving the score of Redis's background save process; unused, since this server does not fork
public record OomScores(int master, int replica, int saving) {
    static final OomScores DEFAULT = new OomScores(0, 200, 800);

    record Type() implements ValueType.ManyWords<OomScores> {
        private static final int MAX = 2000;
        private static final int COUNT = 3;

        @Override
        public OomScores parse(List<String> words) throws ConfigException {
            List<String> numbers = new ValueType.Words().parse(words);
            if (numbers.size() != COUNT) {
                throw new ConfigException("wrong number of arguments");
            }
            return new OomScores(score(numbers.get(0)), score(numbers.get(1)), score(numbers.get(2)));
        }

        private static int score(String word) throws ConfigException {
            String error = "Invalid oom-score-adj-values, elements must be between -" + MAX + " and " + MAX + ".";
            return (int) ValueType.integer(word, -MAX, MAX, error);
        }

        @Override
        public String render(OomScores value) {
            return Stream.of(value.master, value.replica, value.saving)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" "));
        }
    }
}
