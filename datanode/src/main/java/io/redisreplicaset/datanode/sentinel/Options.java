package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The options of a Sentinel, or of one of its masters.
final class Options {
    private final Map<Option, String> given = new EnumMap<>(Option.class);

    /// Sets an option, or unsets the option if the value is empty.
    ///
    /// @param value must already be validated for this option
    void set(Option option, String value) {
        if (value.isEmpty()) {
            given.remove(option);
        } else {
            given.put(option, option.kind == Option.Kind.SWITCH ? Ascii.lowerCase(value) : value);
        }
    }

    String text(Option option) {
        return given.getOrDefault(option, option.defaultValue);
    }

    long number(Option option) {
        return Long.parseLong(text(option));
    }

    boolean isOn(Option option) {
        return text(option).equals("yes");
    }

    Map<Option, String> given() {
        return Collections.unmodifiableMap(given);
    }

    /// Returns the arguments of AUTH, or an empty list if no password is set.
    List<String> login(Option user, Option password) {
        if (text(password).isEmpty()) {
            return List.of();
        }
        return text(user).isEmpty() ? List.of(text(password)) : List.of(text(user), text(password));
    }
}
