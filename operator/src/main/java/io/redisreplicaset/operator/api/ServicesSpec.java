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

/// `spec.services`: type, addresses and metadata of the Services that clients connect to.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = LabelSyntax.USER_ANNOTATIONS_CEL,
        fieldPath = ".annotations",
        message = "must have valid annotation keys that are not reserved for the operator")
@ValidationRule(
        value = "!has(self.ipFamilies) || size(self.ipFamilies) < 2 || (self.ipFamilies[0] != self.ipFamilies[1]"
                + " && has(self.ipFamilyPolicy) && self.ipFamilyPolicy != 'SingleStack')",
        fieldPath = ".ipFamilies",
        message = "two families must differ, and need a dual-stack ipFamilyPolicy")
@ValidationRule(
        value = "!has(self.loadBalancerSourceRanges) || ('LoadBalancer' in [" + ServicesSpec.MASTER_TYPE_CEL + ", "
                + ServicesSpec.REPLICAS_TYPE_CEL + ", " + ServicesSpec.ALL_NODES_TYPE_CEL + "]"
                + " && self.loadBalancerSourceRanges.all(n, n.matches('" + NameSyntax.CIDR_REGEX + "')))",
        fieldPath = ".loadBalancerSourceRanges",
        message = "needs type LoadBalancer, and every entry must be a CIDR range such as 10.0.0.0/8")
@ValidationRule(
        value = "!has(self.nodePort) || " + ServicesSpec.MASTER_TYPE_CEL + " != 'ClusterIP'",
        fieldPath = ".nodePort",
        message = "needs type NodePort or LoadBalancer")
@ValidationRule(
        value = "!has(self.announcedHost) || ((" + ServicesSpec.MASTER_TYPE_CEL + " != 'ClusterIP' || "
                + ServicesSpec.ALL_NODES_TYPE_CEL + " != 'ClusterIP') && self.announcedHost.matches('"
                + NameSyntax.ADDRESS_REGEX + "'))",
        fieldPath = ".announcedHost",
        message = "needs type NodePort or LoadBalancer, and must be a lowercase DNS name or an IP address")
@ValidationRule(
        value = "!has(self.masterAliases) || self.masterAliases.all(n, n.matches('" + ServicesSpec.ALIAS_REGEX
                + "') && !n.matches('" + ServicesSpec.RESERVED_ALIAS_REGEX + "'))",
        fieldPath = ".masterAliases",
        message =
                "each must be a DNS label that starts with a letter and does not end in -ro, -all, -nodes or -sentinel")
public record ServicesSpec(
        @JsonPropertyDescription("Type of each client Service that sets none of its own.") @Default("ClusterIP")
        ServiceType type,

        @JsonPropertyDescription(
                "Annotations of <set>, <set>-ro and <set>-all, such as those that a load balancer reads.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> annotations,

        @JsonPropertyDescription("PreferClose: <set>-ro routes to replicas in the client's own zone where there "
                + "are any." + " Needs Kubernetes 1.31.")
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

        @JsonPropertyDescription("Client CIDRs that the load balancers allow. Default: all.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.CIDR_CHARS) String> loadBalancerSourceRanges,

        @JsonPropertyDescription("The node port of <set>. Default: one that the cluster chooses.")
        @Min(1)
        @Max(Bounds.MAX_PORT)
        @Nullable
        Integer nodePort,

        @JsonPropertyDescription("The name under which clients outside of the cluster reach the master, for the Secret"
                + " <set>-connection. Default: the address that the load balancer was given.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String announcedHost,

        @JsonPropertyDescription("Settings of <set> alone, the Service of the master.") @Nullable
        ServiceTemplate master,

        @JsonPropertyDescription("Settings of <set>-ro alone, the Service of the replicas.") @Nullable
        ServiceTemplate replicas,

        @JsonPropertyDescription(
                "Creates <set>-all; {} is enough. It selects all data nodes, and each of them proxies to"
                        + " the master: for load balancers that register targets slowly, and for kubectl port-forward.")
        @Nullable
        ServiceTemplate allNodes,

        @JsonPropertyDescription("Additional names for the master's Service. Each is a ClusterIP Service that"
                + " selects the master. <set> remains.")
        @Size(max = Bounds.MASTER_ALIASES)
        List<@Size(max = Bounds.SERVICE_NAME_CHARS) String> masterAliases,

        @JsonPropertyDescription("Whether the Sentinel port names the master by port 6378, whose connections survive"
                + " a switchover, instead of 6379. Default: true for a new set; an existing set keeps its setting.")
        @Nullable
        Boolean sentinelAnnouncesMasterPort) {

    static final String ALIAS_REGEX = "^[a-z]([-a-z0-9]*[a-z0-9])?$";

    /// Matches the names that a Service alias may not have, because the operator uses these suffixes for its own
    /// Services.
    static final String RESERVED_ALIAS_REGEX = "^.*-(ro|all|nodes|sentinel)$";

    static final String MASTER_TYPE_CEL = "(has(self.master) && has(self.master.type) ? self.master.type : self.type)";
    static final String REPLICAS_TYPE_CEL =
            "(has(self.replicas) && has(self.replicas.type) ? self.replicas.type : self.type)";
    static final String ALL_NODES_TYPE_CEL =
            "(!has(self.allNodes) ? 'ClusterIP' : has(self.allNodes.type) ? self.allNodes.type : self.type)";

    public ServicesSpec {
        annotations = Absent.orEmpty(annotations);
        ipFamilies = Absent.orEmpty(ipFamilies);
        loadBalancerSourceRanges = Absent.orEmpty(loadBalancerSourceRanges);
        masterAliases = Absent.orEmpty(masterAliases);
    }

    /// Convenience constructor that leaves `sentinelAnnouncesMasterPort` unset.
    public ServicesSpec(
            ServiceType type,
            Map<String, String> annotations,
            @Nullable TrafficDistribution trafficDistribution,
            @Nullable IpFamilyPolicy ipFamilyPolicy,
            List<IpFamily> ipFamilies,
            List<String> loadBalancerSourceRanges,
            @Nullable Integer nodePort,
            @Nullable String announcedHost,
            @Nullable ServiceTemplate master,
            @Nullable ServiceTemplate replicas,
            @Nullable ServiceTemplate allNodes,
            List<String> masterAliases) {
        this(
                type,
                annotations,
                trafficDistribution,
                ipFamilyPolicy,
                ipFamilies,
                loadBalancerSourceRanges,
                nodePort,
                announcedHost,
                master,
                replicas,
                allNodes,
                masterAliases,
                null);
    }

    /// Convenience constructor without per-Service overrides, the `<set>-all` Service or master aliases.
    public ServicesSpec(
            ServiceType type,
            Map<String, String> annotations,
            @Nullable TrafficDistribution trafficDistribution,
            @Nullable IpFamilyPolicy ipFamilyPolicy,
            List<IpFamily> ipFamilies,
            List<String> loadBalancerSourceRanges,
            @Nullable Integer nodePort,
            @Nullable String announcedHost) {
        this(
                type,
                annotations,
                trafficDistribution,
                ipFamilyPolicy,
                ipFamilies,
                loadBalancerSourceRanges,
                nodePort,
                announcedHost,
                null,
                null,
                null,
                List.of());
    }

    /// Returns a Service's effective type: its own override, or else `spec.services.type`.
    public ServiceType typeOf(@Nullable ServiceTemplate service) {
        return service == null || service.type() == null ? type : service.type();
    }

    /// Whether clients outside the cluster should connect to the `<set>-all` Service, whose pods forward to the
    /// master. True if that Service is enabled and the master's own Service is cluster-internal.
    public boolean announcesAllNodes() {
        return allNodes != null && typeOf(master) == ServiceType.CLUSTER_IP;
    }

    /// The type of the Service that external clients write through.
    public ServiceType externalType() {
        return typeOf(announcesAllNodes() ? allNodes : master);
    }
}
