package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// `status.tls`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TlsStatus(
        @JsonPropertyDescription("How far every node has come. Plain: no TLS yet. Allowed: clients may use it."
                + " Preferred: the nodes use it too. Required: nothing else is taken.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        TlsMode mode,

        @JsonPropertyDescription("SHA-256 of the certificate that the nodes are given.") @Required @Size(max = 64)
        String certificate,

        @JsonPropertyDescription("When that certificate ends, or a CA above it if that is sooner.")
        @Required
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant notAfter) {}
