package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// `status.source`: state and lag of replication from the external server in `spec.source`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SourceStatus(
        @JsonPropertyDescription("State of replication from the source. The condition SourceLinked has details.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        SourceState state,

        @JsonPropertyDescription("Replication lag behind the source in seconds, rounded down to coarse steps. The "
                + "master's metrics have the exact value.")
        @Nullable
        Long lagSeconds,

        @JsonPropertyDescription("ID of the set's current data, for the annotations replace-data and "
                + "cutover=force:. It changes with the master and with each full sync.")
        @Size(max = 40)
        @Nullable
        String dataName,

        @JsonPropertyDescription(
                "The set to which this one has yielded its writes, as namespace/name, or `another set` if it is unknown.")
        @Size(max = MAX_SUCCESSOR_CHARS)
        @Nullable
        String successor) {

    static final int MAX_SUCCESSOR_CHARS = 320;

    /// The successor of a yield that names none.
    public static final String UNKNOWN_SUCCESSOR = "another set";

    /// The status of a set that has not yielded.
    public SourceStatus(@Nullable SourceState state, @Nullable Long lagSeconds, @Nullable String dataName) {
        this(state, lagSeconds, dataName, null);
    }
}
