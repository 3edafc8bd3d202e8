package io.redisreplicaset.operator.torture;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One fault of a schedule, written `1200+3000 freeze master`: it begins 1200 ms after the first write, and is over
/// 3000 ms later.
record Event(int atMillis, int lastingMillis, Fault fault, Target target) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,7})(?:\\+(\\d{1,7}))? ([a-z-]+)(?: ([a-z-]+))?");

    int endMillis() {
        return atMillis + lastingMillis;
    }

    static Event of(String text) {
        String event = text.strip();
        Matcher matcher = FORM.matcher(event);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("expected an event like '1200+3000 freeze master', got '" + event + "'");
        }
        return new Event(
                Integer.parseInt(matcher.group(1)),
                matcher.group(2) == null ? 0 : Integer.parseInt(matcher.group(2)),
                Fault.of(matcher.group(3)),
                matcher.group(4) == null ? Target.ALL : Target.of(matcher.group(4)));
    }

    @Override
    public String toString() {
        return atMillis
                + (fault.lasts() ? "+" + lastingMillis : "")
                + " "
                + fault.word()
                + (fault.isForTheWholeSet() ? "" : " " + target.word());
    }
}
