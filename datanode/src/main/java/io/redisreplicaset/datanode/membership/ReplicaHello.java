package io.redisreplicaset.datanode.membership;

import java.util.List;

/// The arguments of `REPLCONF replicaset`, with which a replica identifies itself before PSYNC.
///
/// @param epoch the epoch in which the replica was last assigned an upstream
/// @param historyEpoch the epoch of its latest data; 0 for none
/// @param rootEpoch the epoch in which its data set started empty; 0 for none
/// @param holdsData whether it has any keys
public record ReplicaHello(
        String setId, long epoch, String nodeId, long historyEpoch, long rootEpoch, boolean holdsData, String name) {
    private static final int ARGUMENTS = 7;

    public ReplicaHello {
        IdentifierRules.requireSetId(setId);
        IdentifierRules.requireEpoch(epoch);
        IdentifierRules.requireNodeId(nodeId);
        IdentifierRules.requireWord("name", name, IdentifierRules.MAX_NAME_LENGTH);
    }

    /// The arguments that follow `REPLCONF replicaset`.
    public List<String> toArguments() {
        return List.of(
                setId,
                Long.toString(epoch),
                nodeId,
                Long.toString(historyEpoch),
                Long.toString(rootEpoch),
                holdsData ? "data" : "empty",
                name);
    }

    /// Parses the output of [#toArguments()].
    ///
    /// @throws IllegalArgumentException naming the field, the expected value and the actual one
    public static ReplicaHello parse(List<String> arguments) {
        if (arguments.size() != ARGUMENTS) {
            throw new IllegalArgumentException(
                    "REPLCONF replicaset: expected 'setId epoch nodeId historyEpoch rootEpoch"
                            + " data|empty name', got " + arguments.size() + " arguments");
        }
        String data = arguments.get(5);
        if (!data.equals("data") && !data.equals("empty")) {
            throw new IllegalArgumentException("REPLCONF replicaset: expected 'data' or 'empty', got '" + data + "'");
        }
        return new ReplicaHello(
                arguments.get(0),
                number("epoch", arguments.get(1)),
                arguments.get(2),
                number("historyEpoch", arguments.get(3)),
                number("rootEpoch", arguments.get(4)),
                data.equals("data"),
                arguments.get(6));
    }

    private static long number(String field, String text) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException _) {
            // The exception below reports the invalid number, and names the field.
        }
        throw new IllegalArgumentException(
                "REPLCONF replicaset: " + field + ": expected an integer from 0 up, got '" + text + "'");
    }
}
