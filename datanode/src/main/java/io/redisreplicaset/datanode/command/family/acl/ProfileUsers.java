package io.redisreplicaset.datanode.command.family.acl;

import io.redisreplicaset.datanode.acl.RuleException;
import io.redisreplicaset.datanode.acl.Rules;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Profile;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Applies the ACL users from the operator's runtime configuration. Manually created users are left unchanged.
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

    /// Updates the ACL users when the operator sends a new configuration. A client is disconnected only if its user
    /// is removed, or if it loses access to a channel that it subscribes to.
    public static void change(Invocation in, Profile from, Profile to) throws ConfigException {
        Users users = in.node().access().users();
        for (Map.Entry<String, List<String>> each : to.users().entrySet()) {
            Rules before = set(users, each.getKey(), each.getValue());
            in.node().runtimeChanges().userConfigured(each.getKey());
            AclDisconnects.closeThoseWithoutChannels(in, Objects.requireNonNull(users.find(each.getKey())), before);
        }
        users.managed(to.users().keySet());
        for (String name : from.users().keySet()) {
            in.node().runtimeChanges().userConfigured(name);
            if (!to.users().containsKey(name) && users.remove(name) != null) {
                AclDisconnects.closeThoseWithoutUser(in);
            }
        }
    }

    private static Rules set(Users users, String name, List<String> rules) throws ConfigException {
        try {
            return users.set(name, rules);
        } catch (RuleException refused) {
            throw new ConfigException("user " + name + ": " + refused.text());
        }
    }
}
