package io.redisreplicaset.operator.api;

/// What the names of other objects and ranges of addresses look like, for CEL and Java alike.
final class NameSyntax {
    private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    /// The shape only: the API server reads the address when it gets the object that holds it.
    private static final String IPV6 = "[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}";

    static final String NAMESPACE_REGEX = "^" + DNS_LABEL + "$";
    static final String OBJECT_REGEX = "^" + DNS_LABEL + "([.]" + DNS_LABEL + ")*$";
    static final String HOST_REGEX = "^([*][.])?" + DNS_LABEL + "([.]" + DNS_LABEL + ")*$";
    static final String CIDR_REGEX =
            "^((" + OCTET + "[.]){3}" + OCTET + "/(3[0-2]|[12]?[0-9])|" + IPV6 + "/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$";

    /// An IPv4 address looks like a DNS name.
    static final String ADDRESS_REGEX = OBJECT_REGEX + "|^" + IPV6 + "$";

    private NameSyntax() {}
}
