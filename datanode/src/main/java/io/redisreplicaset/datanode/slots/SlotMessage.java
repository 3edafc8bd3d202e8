package io.redisreplicaset.datanode.slots;

import java.util.List;

/// A message between the masters of a migration's source and target.
///
/// @param neededBytes with `BEGIN`, and with a `REFUSE` for lack of memory: what the source asks for
/// @param freeBytes with a `REFUSE` for lack of memory: what the target has available
/// @param detail with `REFUSE`: the reason. With `END`: the source's replicated settings. With `ACCEPT`: the data
///     types that the target can hold
public record SlotMessage(Kind kind, Migration migration, long neededBytes, long freeBytes, String detail) {
    /// The package overview shows the order.
    public enum Kind {
        BEGIN,
        ACCEPT,
        /// The target rejects the migration, or has dropped an incomplete copy.
        REFUSE,
        END,
        READY,
        GIVEN,
        /// The source will not send `GIVEN` for this migration, so the target may drop even a complete copy.
        ABORT,
        OWNED
    }

    public static SlotMessage of(Kind kind, Migration migration) {
        return new SlotMessage(kind, migration, 0, 0, "");
    }

    static SlotMessage refusal(Migration migration, MigrationFailure failure) {
        return new SlotMessage(Kind.REFUSE, migration, failure.neededBytes(), failure.freeBytes(), failure.reason());
    }

    public static SlotMessage parse(List<String> arguments) {
        List<String> words = SlotSyntax.atLeast("message", arguments, 5);
        return new SlotMessage(
                SlotSyntax.constant("message", words.get(0), Kind.values()),
                Migration.parse(words.get(1)),
                SlotSyntax.number("neededBytes", words.get(2), Long.MAX_VALUE),
                SlotSyntax.number("freeBytes", words.get(3), Long.MAX_VALUE),
                words.get(4));
    }

    public SlotMessage withDetail(String text) {
        return new SlotMessage(kind, migration, neededBytes, freeBytes, text);
    }

    public List<String> words() {
        return List.of(
                kind.name(), migration.toString(), String.valueOf(neededBytes), String.valueOf(freeBytes), detail);
    }

    /// The index of the shard that the message is for.
    public int recipient() {
        return switch (kind) {
            case BEGIN, END, GIVEN, ABORT -> migration.target();
            case ACCEPT, REFUSE, READY, OWNED -> migration.source();
        };
    }

    public MigrationFailure failure() {
        return new MigrationFailure(detail, neededBytes, freeBytes);
    }
}
