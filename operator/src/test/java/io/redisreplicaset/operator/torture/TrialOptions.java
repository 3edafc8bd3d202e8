package io.redisreplicaset.operator.torture;

import java.util.Optional;

/// How a trial loads its set and checks the result.
///
/// @param pauseMicros the pause of each client after each operation
/// @param pipeline the number of elements that a client adds at once
/// @param linearizableReads whether the set runs with `linearizable-reads`
/// @param porcupine whether [Porcupine] checks the history too
/// @param millicores the CPU limit of each data node
record TrialOptions(
        int pauseMicros,
        int pipeline,
        boolean linearizableReads,
        boolean porcupine,
        boolean selfElection,
        Optional<Integer> millicores) {
    /// The command-line arguments that select these options, each after a space.
    String arguments() {
        return " --pause " + pauseMicros + " --pipeline " + pipeline
                + (linearizableReads ? " --linearizable-reads" : "") + (porcupine ? " --porcupine" : "")
                + (selfElection ? " --self-election" : "")
                + millicores.map(limit -> " --cpu-limit " + limit).orElse("");
    }
}
