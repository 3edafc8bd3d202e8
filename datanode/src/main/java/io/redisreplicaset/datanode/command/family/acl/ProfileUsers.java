package io.redisreplicaset.datanode.command.family.acl;

import io.redisreplicaset.datanode.acl.RuleException;
import io.redisreplicaset.datanode.acl.Rules;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Profile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Applies the ACL users from the operator's runtime configuration. Manually created users stay until a
/// revocation.
public final class ProfileUsers {
    private ProfileUsers() {}

    /// Creates the ACL users listed in the operator's configuration. Call this only while no client is connected.
    ///
    /// @throws ConfigException if a user's rules are invalid; the message names the user
    public static void define(Users users, Profile profile) throws ConfigException {
        for (Map.Entry<String, List<String>> each : profile.users().entrySet()) {
            set(users, each.getKey(), each.getValue());
        }
        users.managed(profile.users().keySet());
    }

    /// Validates the ACL users in a configuration sent by the operator, without applying them.
    public static void check(Users users, Profile profile) throws ConfigException {
        define(new Users(users.commands(), () -> false), profile);
    }

    /// Updates the ACL users to a new configuration. A client is disconnected only if its user is removed or revoked,
    /// or if it loses access to a channel that it subscribes to.
    public static void change(ServerContext node, Profile from, Profile to) throws ConfigException {
        Users users = node.access().users();
        for (Map.Entry<String, List<String>> each : to.users().entrySet()) {
            Rules before = set(users, each.getKey(), each.getValue());
            node.runtimeChanges().userConfigured(each.getKey());
            User user = Objects.requireNonNull(users.find(each.getKey()));
            if (!user.rules().keepsChannelsOf(before)) {
                close(node, AclDisconnects.hasLostChannel(user));
            }
        }
        users.managed(to.users().keySet());
        Set<String> revoked = to.revocations().keySet().stream()
                .filter(name -> !Objects.equals(
                        to.revocations().get(name), from.revocations().get(name)))
                .collect(Collectors.toSet());
        // The holder of a leaked password may have created users with ACL SETUSER.
        Collection<String> removable = revoked.isEmpty()
                ? from.users().keySet()
                : users.all().stream().map(User::name).toList();
        for (String name : removable) {
            node.runtimeChanges().userConfigured(name);
            if (!to.users().containsKey(name)) {
                users.remove(name);
            }
        }
        close(node, AclDisconnects.hasLostUser(users).or(client -> isLoggedInAsAny(client, revoked)));
    }

    /// A client that has yet to log in also has the user `default`, and may be the operator or another data node.
    private static boolean isLoggedInAsAny(Client client, Set<String> names) {
        return client.hasEverAuthenticated()
                && !client.isUpstream()
                && names.contains(client.user().name());
    }

    private static void close(ServerContext node, Predicate<Client> isLost) {
        int _ = node.clients().kill(null, isLost);
    }

    private static Rules set(Users users, String name, List<String> rules) throws ConfigException {
        try {
            return users.set(name, rules);
        } catch (RuleException refused) {
            throw new ConfigException("user " + name + ": " + refused.text());
        }
    }
}
