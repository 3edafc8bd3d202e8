package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `spec.services`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.annotations) || self.annotations.all(k, " + LabelSyntax.USER_KEY_CEL + ")",
        fieldPath = ".annotations",
        message = "every key has the syntax of an annotation's, and none belongs to the operator")
@ValidationRule(
        value = "!has(self.ipFamilies) || size(self.ipFamilies) < 2 || (self.ipFamilies[0] != self.ipFamilies[1]"
                + " && has(self.ipFamilyPolicy) && self.ipFamilyPolicy != 'SingleStack')",
        fieldPath = ".ipFamilies",
        message = "two families differ, and need a dual-stack ipFamilyPolicy")
@ValidationRule(
        value = "!has(self.loadBalancerSourceRanges) || (self.type == 'LoadBalancer'"
                + " && self.loadBalancerSourceRanges.all(n, n.matches('" + NameSyntax.CIDR_REGEX + "')))",
        fieldPath = ".loadBalancerSourceRanges",
        message = "needs type LoadBalancer, and every entry is a range such as 10.0.0.0/8")
@ValidationRule(
        value = "!has(self.nodePort) || self.type != 'ClusterIP'",
        fieldPath = ".nodePort",
        message = "needs type NodePort or LoadBalancer")
@ValidationRule(
        value = "!has(self.announcedHost) || (self.type != 'ClusterIP' && self.announcedHost.matches('"
                + NameSyntax.ADDRESS_REGEX + "'))",
        fieldPath = ".announcedHost",
        message = "needs type NodePort or LoadBalancer, and is a DNS name in lower case or an IP address")
public record ServicesSpec(
        @JsonPropertyDescription("Type of both Services.") @Default("ClusterIP")
        ServiceType type,

        @JsonPropertyDescription("Annotations of both Services, such as those that a load balancer reads.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> annotations,

        @JsonPropertyDescription("PreferClose: <set>-ro leads to replicas in the client's own zone where there are any."
                + " Needs Kubernetes 1.31.")
        @Nullable
        TrafficDistribution trafficDistribution,

        @JsonPropertyDescription(
                "Whether all Services of the set have addresses of both IP families. Default: SingleStack.")
        @Nullable
        IpFamilyPolicy ipFamilyPolicy,

        @JsonPropertyDescription(
                "The IP families of all Services of the set. Kubernetes does not change the first one of a"
                        + " Service that exists. Default: those of the cluster.")
        @Size(max = Bounds.IP_FAMILIES)
        List<IpFamily> ipFamilies,

        @JsonPropertyDescription("The ranges of clients that the load balancers admit. Default: all.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.CIDR_CHARS) String> loadBalancerSourceRanges,

        @JsonPropertyDescription(
                "The port on the hosts that leads to the master. Default: one that the cluster chooses.")
        @Min(1)
        @Max(Bounds.MAX_PORT)
        @Nullable
        Integer nodePort,

        @JsonPropertyDescription("The name under which clients outside of the cluster reach the master, for the Secret"
                + " <set>-connection. Default: the address that the load balancer was given.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String announcedHost) {

    public ServicesSpec {
        annotations = Absent.orEmpty(annotations);
        ipFamilies = Absent.orEmpty(ipFamilies);
        loadBalancerSourceRanges = Absent.orEmpty(loadBalancerSourceRanges);
    }
}
