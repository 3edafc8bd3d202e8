package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/// `spec.networkPolicy`: which clients the set's optional NetworkPolicy allows.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.clientNamespaces) || self.clientNamespaces.all(n, n.matches('" + NameSyntax.NAMESPACE_REGEX
                + "'))",
        fieldPath = ".clientNamespaces",
        message = "every entry must be the name of a namespace")
@ValidationRule(
        value = "!has(self.clientCidrs) || self.clientCidrs.all(n, n.matches('" + NameSyntax.CIDR_REGEX + "'))",
        fieldPath = ".clientCidrs",
        message = "every entry must be a CIDR range such as 10.0.0.0/8 or fd00::/8")
@ValidationRule(
        value = "!has(self.clientPodLabels) || self.clientPodLabels.all(k, " + LabelSyntax.KEY_CEL
                + " && self.clientPodLabels[k].matches('" + LabelSyntax.VALUE_REGEX + "'))",
        fieldPath = ".clientPodLabels",
        message = "must be valid labels")
public record IngressSpec(
        @JsonPropertyDescription("Whether a NetworkPolicy admits only the set's nodes, the operator and the clients"
                + " named here. The health and metrics port stays open.")
        @Default("false")
        boolean enabled,

        @JsonPropertyDescription("Namespaces whose pods may be clients. Default: the set's namespace.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.NAMESPACE_CHARS) String> clientNamespaces,

        @JsonPropertyDescription("Labels that a pod of those namespaces must have to be a client. Default: none.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.LABEL_VALUE_CHARS) String> clientPodLabels,

        @JsonPropertyDescription("IP ranges of additional clients, as the pods see their addresses.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.CIDR_CHARS) String> clientCidrs) {

    public IngressSpec {
        clientNamespaces = Absent.orEmpty(clientNamespaces);
        clientPodLabels = Absent.orEmpty(clientPodLabels);
        clientCidrs = Absent.orEmpty(clientCidrs);
    }
}
