package io.redisreplicaset.datanode.transport.listener;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/// One address of the `bind` directive.
///
/// @param isOptional whether it has the prefix `-`, which skips an unavailable address
record BindAddress(String host, boolean isOptional) {
    private static final String ANY = "*";
    private static final String ANY_IPV6 = "::*";

    /// The addresses that need a socket. The socket of an IPv4 wildcard is dual-stack, so it also serves an IPv6
    /// wildcard, which could not be bound beside it.
    static List<BindAddress> of(List<String> words) {
        List<BindAddress> all = words.stream().map(BindAddress::parse).toList();
        boolean isDualStack = all.stream().anyMatch(BindAddress::isIpv4Wildcard);
        return all.stream()
                .filter(address -> !isDualStack || !address.isIpv6Wildcard())
                .toList();
    }

    private static BindAddress parse(String word) {
        boolean isOptional = word.startsWith("-");
        return new BindAddress(isOptional ? word.substring(1) : word, isOptional);
    }

    private boolean isIpv4Wildcard() {
        return host.equals(ANY) || host.equals("0.0.0.0");
    }

    private boolean isIpv6Wildcard() {
        return host.equals(ANY_IPV6) || host.equals("::");
    }

    /// Whether the socket must refuse IPv4 clients, which it would accept by default.
    boolean isIpv6Only() {
        return host.equals(ANY_IPV6);
    }

    InetSocketAddress resolve(int port) throws UnknownHostException {
        return host.equals(ANY)
                ? new InetSocketAddress(port)
                : new InetSocketAddress(InetAddress.getByName(isIpv6Only() ? "::" : host), port);
    }
}
