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

/// `status.tls`: the TLS mode that all data nodes have reached, and their current certificate.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TlsStatus(
        @JsonPropertyDescription("The TLS mode that every node has reached. Plain: no TLS. Allowed: clients may "
                + "use TLS. Preferred: the nodes use it too. Required: plaintext is rejected.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        TlsMode mode,

        @JsonPropertyDescription("SHA-256 of the certificate that the nodes are given.") @Required @Size(max = 64)
        String certificate,

        @JsonPropertyDescription("When the certificate expires, or a CA in its chain if that is sooner.")
        @Required
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant notAfter) {}
