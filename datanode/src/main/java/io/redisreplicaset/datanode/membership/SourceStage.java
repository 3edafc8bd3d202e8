package io.redisreplicaset.datanode.membership;

import java.util.Arrays;
import java.util.Optional;

/// The stage of an import from an external server. It is stored in the epoch marker, so every later master knows it.
///
/// ```
///              BEGIN                 full sync done               a command fails
///   (none) ───────────► AWAITING ───────────────────► FOLLOWING ◄───────────────► TORN
///    │  ▲◄───────────────── │ END                         │       full sync done
///    │  └───── END ──── CUT_OVER ◄────────────────────────┘ cut-over
///    │ YIELD               │ YIELD
///    └──────► YIELDED ◄────┘           From any stage, with user approval: BEGIN, and a forced cut-over
/// ```
public enum SourceStage {
    /// Waiting for the first full sync, which may replace any existing data.
    AWAITING("awaiting"),
    /// The source's replication stream is relayed byte for byte.
    FOLLOWING("following"),
    /// A command from the source failed here, so a full sync is required.
    TORN("torn"),
    CUT_OVER("cut-over"),
    /// Another replica set has imported from this one and taken over its writes.
    YIELDED("yielded");

    private final String word;

    SourceStage(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /// Whether the master needs a replication link to the source in this stage.
    public boolean needsSource() {
        return this == AWAITING || hasPosition();
    }

    boolean hasPosition() {
        return this == FOLLOWING || this == TORN;
    }

    /// The error reply for client writes in this stage; empty if writes are allowed.
    public Optional<String> refusal() {
        return switch (this) {
            case AWAITING, FOLLOWING, TORN -> Optional.of("READONLY This set follows a source until it is cut over");
            case YIELDED -> Optional.of("READONLY This set was cut over to another one");
            case CUT_OVER -> Optional.empty();
        };
    }

    static SourceStage of(String word) {
        return Arrays.stream(values())
                .filter(stage -> stage.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "marker: expected an import stage that this release supports, got '" + word + "'"));
    }
}
