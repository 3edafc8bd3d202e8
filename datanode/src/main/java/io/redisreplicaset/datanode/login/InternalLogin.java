package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.InternalUser;

/// A successful login of an internal user. It remembers the password, so that the connection can be closed when that
/// password is retired.
public final class InternalLogin {
    private final InternalPassword password;
    private final InternalUser user;
    private final byte[] key;

    InternalLogin(InternalPassword password, InternalUser user, byte[] key) {
        this.password = password;
        this.user = user;
        this.key = key;
    }

    public InternalUser user() {
        return user;
    }

    /// Whether this node no longer accepts the password.
    public boolean isRetired() {
        return !password.is(user, key);
    }
}
