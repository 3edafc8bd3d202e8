package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `spec.tls`: certificates and client authentication. Its presence enables TLS.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.secretName) || self.secretName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".secretName",
        message = "must be the name of a Secret")
@ValidationRule(
        value = "!has(self.caSecretName) || self.caSecretName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".caSecretName",
        message = "must be the name of a Secret")
@ValidationRule(
        value = "self.clientAuth == 'None' || has(self.secretName) || has(self.caSecretName)",
        fieldPath = ".clientAuth",
        message = "needs secretName or caSecretName: the operator's CA signs no certificates of clients")
@ValidationRule(
        value = "!has(self.dnsNames) || self.dnsNames.all(n, n.matches('" + NameSyntax.HOST_REGEX + "'))",
        fieldPath = ".dnsNames",
        message = "every entry must be a lowercase DNS name")
@ValidationRule(
        value = "!has(self.dnsNames) || size(self.dnsNames) == 0 || !has(self.secretName)",
        fieldPath = ".dnsNames",
        message = "cannot be combined with secretName: it applies only to the operator's certificate")
public record TlsSpec(
        @JsonPropertyDescription("A Secret of the same namespace with tls.crt, tls.key and ca.crt, as cert-manager"
                + " writes it. Default: the operator generates a CA and a certificate, and renews both.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String secretName,

        @JsonPropertyDescription("A Secret whose ca.crt is trusted as well: the CA of clients, or that of secretName"
                + " where that Secret has no ca.crt.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String caSecretName,

        @JsonPropertyDescription("Whether a TLS client must present a certificate from a trusted CA, in addition "
                + "to its password. Optional verifies one if it is presented. A change is a rolling" + " update.")
        @Default("None")
        ClientAuth clientAuth,

        @JsonPropertyDescription("When true the same ports also accept plaintext clients, for a migration. The "
                + "data nodes and the operator still use TLS. A change is a rolling update.")
        @Default("false")
        boolean allowPlain,

        @JsonPropertyDescription("Additional DNS names in the generated certificate, such as a load balancer's. "
                + "The names of the Services and pods are always included.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.OBJECT_NAME_CHARS) String> dnsNames) {

    /// The settings for an empty `tls: {}`.
    public static final TlsSpec DEFAULT = new TlsSpec(null, null, ClientAuth.NONE, false, List.of());

    /// Applies the schema's defaults, for specs that did not pass through an API server.
    public TlsSpec {
        clientAuth = clientAuth == null ? ClientAuth.NONE : clientAuth;
        dnsNames = Absent.orEmpty(dnsNames);
    }
}
