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

    /// Creates the operator-managed users. For use only while no client is connected.
    ///
    /// @throws ConfigException naming the user whose rules are invalid
    public static void define(Users users, Profile profile) throws ConfigException {
        for (Map.Entry<String, List<String>> each : profile.users().entrySet()) {
            set(users, each.getKey(), each.getValue());
        }
        users.managed(profile.users().keySet());
    }

    /// Validates the users' ACL rules without applying them.
    public static void check(Users users, Profile profile) throws ConfigException {
        define(new Users(users.commands(), () -> false), profile);
    }

    /// Updates the users to a new runtime configuration. Disconnects only clients that lose their user or a channel.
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
