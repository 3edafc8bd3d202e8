package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/// The voters of a replica set and the write quorum.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VoterGroupStatus(
        @JsonPropertyDescription("The voters, identified by disk ID.") @Size(max = Bounds.MAX_REPLICAS)
        List<VoterStatus> members,

        @JsonPropertyDescription("How many of them, the master included, must hold a write for it to be committed.")
        @Required
        int writeQuorum) {

    /// An empty list of voting nodes, for a replica set that has not elected a master yet.
    public static final VoterGroupStatus NONE = new VoterGroupStatus(List.of(), 0);

    public VoterGroupStatus {
        members = Absent.orEmpty(members);
    }
}
