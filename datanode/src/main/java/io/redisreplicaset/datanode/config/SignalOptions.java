package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// `shutdown-on-sigterm` and `shutdown-on-sigint`: the SHUTDOWN options to use when the signal arrives.
public record SignalOptions(boolean saves, boolean doesNotSave, boolean isImmediate, boolean isForced) {
    static final SignalOptions DEFAULT = new SignalOptions(false, false, false, false);

    private static final String BY_SAVE_POINTS = "default";
    private static final List<String> WORDS = List.of("save", "nosave", "now", "force");

    private List<Boolean> given() {
        return List.of(saves, doesNotSave, isImmediate, isForced);
    }

    record Type() implements ValueType.ManyWords<SignalOptions> {
        @Override
        public SignalOptions parse(List<String> given) throws ConfigException {
            List<String> words = new ValueType.Words()
                    .parse(given).stream().map(word -> Ascii.lowerCase(word)).toList();
            boolean isKnown = words.stream().allMatch(word -> word.equals(BY_SAVE_POINTS) || WORDS.contains(word));
            if (words.isEmpty() || !isKnown) {
                throw new ConfigException("argument(s) must be one of the following: " + BY_SAVE_POINTS + ", "
                        + String.join(", ", WORDS));
            }
            if (words.contains("save") && words.contains("nosave")) {
                throw new ConfigException("shutdown options SAVE and NOSAVE can't be used simultaneously");
            }
            return new SignalOptions(
                    words.contains("save"), words.contains("nosave"), words.contains("now"), words.contains("force"));
        }

        @Override
        public String render(SignalOptions value) {
            List<Boolean> given = value.given();
            List<String> shown = WORDS.stream()
                    .filter(word -> given.get(WORDS.indexOf(word)))
                    .toList();
            return shown.isEmpty() ? BY_SAVE_POINTS : String.join(" ", shown);
        }
    }
}
