package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/// The private keys with which a restore reads encrypted files.
public record DecryptionSpec(
        @JsonPropertyDescription("A Secret in the same namespace. Each of its entries is a file of age-keygen, with one"
                + " or more private keys. Only the container that downloads the files mounts it.")
        @Required
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        String secretName) {}
