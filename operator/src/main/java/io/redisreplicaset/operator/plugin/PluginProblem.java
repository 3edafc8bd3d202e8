package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.failure.PlainReason;

/// Something that the user can put right, in one sentence.
final class PluginProblem extends Exception {
    private static final long serialVersionUID = 1;

    PluginProblem(String sentence) {
        super(sentence);
    }

    /// The API server's own sentence where there is one; else the innermost reason.
    static String words(Throwable failure) {
        if (failure instanceof KubernetesClientException refused
                && refused.getStatus() != null
                && refused.getStatus().getMessage() != null) {
            return refused.getStatus().getMessage();
        }
        Throwable cause = failure.getCause();
        return cause == null ? PlainReason.of(failure) : words(cause);
    }
}
