package io.redisreplicaset.datanode.command.family.acl;

import io.redisreplicaset.datanode.acl.Rules;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import java.util.function.Predicate;

/// Disconnects clients that lost their access through an ACL change.
final class AclDisconnects {
    private AclDisconnects() {}

    /// Disconnects clients whose user was deleted, or replaced by a new user of the same name.
    static void closeThoseWithoutUser(Invocation in) {
        close(in, hasLostUser(in.node().access().users()));
    }

    static Predicate<Client> hasLostUser(Users users) {
        return client -> {
            User user = client.user();
            boolean isInternal = client.isControl() || client.isUpstream();
            return !isInternal && users.find(user.name()) != user;
        };
    }

    /// Disconnects clients subscribed to a channel or pattern that their user may no longer access.
    static void closeThoseWithoutChannels(Invocation in) {
        close(in, client -> !maySubscribe(client, client.user().rules()));
    }

    /// Like [#closeThoseWithoutChannels(Invocation)], after a change to one user.
    static void closeThoseWithoutChannels(Invocation in, User user, Rules before) {
        if (!user.rules().keepsChannelsOf(before)) {
            close(in, hasLostChannel(user));
        }
    }

    static Predicate<Client> hasLostChannel(User user) {
        return client -> client.user() == user && !maySubscribe(client, user.rules());
    }

    private static boolean maySubscribe(Client client, Rules rules) {
        for (Kind kind : Kind.values()) {
            for (KeyBytes name : client.subscriptions().of(kind)) {
                if (!rules.allowsChannel(name.bytes(), kind == Kind.PATTERN)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static void close(Invocation in, Predicate<Client> isLost) {
        int _ = in.node().clients().kill(in.client(), isLost);
    }
}
