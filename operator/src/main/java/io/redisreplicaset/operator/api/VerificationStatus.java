package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `status.verification`: the last comparison of the members' data, and the mismatches that still stand.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VerificationStatus(
        @JsonPropertyDescription("A hash of the last value of the annotation verify that was handled.")
        @Size(max = AnnotationsStatus.HASH_CHARS)
        @Nullable
        String request,

        @JsonPropertyDescription("Equal, Mismatch, or Inconclusive if not everything could be compared.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        VerificationResult result,

        @JsonPropertyDescription("What was found.") @Required @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("When the verification ended.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant finishedAt,

        @JsonPropertyDescription("When a verification last ended with the result Equal.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant lastEqualAt,

        @JsonPropertyDescription("The digest of each data node.") @Size(max = Bounds.MAX_REPLICAS)
        List<VerifiedNodeStatus> nodes,

        @JsonPropertyDescription("The data nodes whose data differed, in this verification or an earlier one, and that"
                + " have neither matched nor been replaced since. They are kept from planned promotion.")
        @Size(max = RedisReplicaSetStatus.MAX_NODES)
        List<VoterStatus> mismatched) {

    public VerificationStatus {
        message = MessageText.abbreviate(message, SetCondition.MAX_MESSAGE_CHARS);
        nodes = Absent.orEmpty(nodes);
        mismatched = Absent.orEmpty(mismatched);
    }

    public VerificationStatus withMismatched(List<VoterStatus> others) {
        return new VerificationStatus(request, result, message, finishedAt, lastEqualAt, nodes, others);
    }
}
