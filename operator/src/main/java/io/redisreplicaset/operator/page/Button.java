package io.redisreplicaset.operator.page;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Optional;

/// What a visitor can do to a node.
public enum Button {
    KILL("kill"),
    FREEZE("freeze"),
    THAW("thaw"),
    CUT_OFF("cut-off"),
    RECONNECT("reconnect");

    private final String word;

    Button(String word) {
        this.word = word;
    }

    /// As the browser says it.
    @JsonValue
    public String word() {
        return word;
    }

    static Optional<Button> of(String word) {
        return Arrays.stream(values())
                .filter(button -> button.word.equals(word))
                .findFirst();
    }
}
