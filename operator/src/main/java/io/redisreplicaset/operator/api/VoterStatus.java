package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/// A data node that may vote in elections. It is identified by the id of its disk, so a node that returns with a new
/// disk is not the same voter.
@JsonIgnoreProperties(ignoreUnknown = true)
public record VoterStatus(
        @JsonPropertyDescription("Identity of the node's disk.") @Required @Size(min = 1, max = 40)
        String nodeId,

        @JsonPropertyDescription("Name of the node.") @Required @Size(min = 1, max = 63)
        String name) {}
