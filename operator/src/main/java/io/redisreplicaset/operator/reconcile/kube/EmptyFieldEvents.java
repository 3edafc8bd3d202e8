package io.redisreplicaset.operator.reconcile.kube;

import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.EmptyFields;
import io.redisreplicaset.operator.api.Reason;
import java.util.List;

/// Emits an Event about one set's [EmptyFields] whenever they, or the set's spec, change.
public final class EmptyFieldEvents {
    private final OperatorEnvironment env;
    private List<String> reported = List.of();
    private long generation;

    public EmptyFieldEvents(OperatorEnvironment env) {
        this.env = env;
    }

    public void observe(BackupSubject set) {
        List<String> warnings = EmptyFields.warnings(set);
        long current = set.getMetadata().getGeneration();
        if (!warnings.isEmpty() && (current != generation || !warnings.equals(reported))) {
            env.emit(set, Reason.SPEC_FIELD_EMPTY, String.join("; ", warnings));
        }
        reported = warnings;
        generation = current;
    }
}
