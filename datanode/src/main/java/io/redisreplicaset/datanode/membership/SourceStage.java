package io.redisreplicaset.datanode.membership;

import java.util.Arrays;
import java.util.Optional;

/// The stage of an import from an external Redis server. The stage is replicated, so it survives a failover. The
/// cut-over is the final step, in which this replica set starts accepting writes.
///
/// ```
///              BEGIN                 full sync done               a command fails
///   (none) ───────────► AWAITING ───────────────────► FOLLOWING ◄───────────────► TORN
///    │  ▲◄───────────────── │ END                         │       full sync done
///    │  └───── END ──── CUT_OVER ◄────────────────────────┘ cut-over
///    │ YIELD               │ YIELD
///    └──────► YIELDED ◄────┘           From any stage, with user approval: BEGIN, and a forced cut-over
///                └──► FOLLOWING      in a failback, without a full sync
/// ```
public enum SourceStage {
    /// The import is waiting for the first full sync from the external server, which will replace any existing data.
    AWAITING("awaiting"),
    /// The master replicates from the external server, and forwards that stream unchanged to its own replicas.
    FOLLOWING("following"),
    /// A command replicated from the external server failed on this node, so the import needs a new full sync.
    /// A relaying master also passes through this stage to add an entry of its own to the stream.
    TORN("torn"),
    CUT_OVER("cut-over"),
    /// This replica set is read-only, because its data was migrated to another one that now takes the writes.
    YIELDED("yielded");

    private final String word;

    SourceStage(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /// Whether the master must be connected to the external Redis server in this stage of the import.
    public boolean needsSource() {
        return this == AWAITING || hasPosition();
    }

    boolean hasPosition() {
        return this == FOLLOWING || this == TORN;
    }

    /// The error reply that client writes get in this stage of a data import; empty if writes are allowed.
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
