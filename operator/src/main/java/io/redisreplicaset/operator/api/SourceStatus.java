package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// `status.source`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SourceStatus(
        @JsonPropertyDescription("One word for it; the condition SourceLinked has the sentence.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        SourceState state,

        @JsonPropertyDescription("At least so many seconds of the source's writes may be missing, in coarse steps. The"
                + " metrics of the master are exact.")
        @Nullable
        Long lagSeconds,

        @JsonPropertyDescription(
                "What the annotations replace-data and cutover=force: call the data that the set holds now."
                        + " It changes with the master, and with each copy.")
        @Size(max = 40)
        @Nullable
        String dataName) {}
