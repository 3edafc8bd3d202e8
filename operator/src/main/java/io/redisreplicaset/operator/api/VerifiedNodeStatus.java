package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// One data node's part in the last verification.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VerifiedNodeStatus(
        @JsonPropertyDescription("Name of the data node.") @Required @Size(min = 1, max = 63)
        String name,

        @JsonPropertyDescription("Number of its keys, including expired ones that the master had not deleted yet.")
        @Nullable
        Long keys,

        @JsonPropertyDescription("Digest of its data.") @Size(max = MAX_DIGEST_CHARS) @Nullable
        String digest,

        @JsonPropertyDescription("Why it has no digest.") @Size(max = MAX_PROBLEM_CHARS) @Nullable
        String problem) {

    static final int MAX_DIGEST_CHARS = 64;
    static final int MAX_PROBLEM_CHARS = 256;

    public VerifiedNodeStatus {
        digest = digest == null ? null : Absent.orEmpty(digest, MAX_DIGEST_CHARS);
        problem = problem == null ? null : Absent.orEmpty(problem, MAX_PROBLEM_CHARS);
    }
}
