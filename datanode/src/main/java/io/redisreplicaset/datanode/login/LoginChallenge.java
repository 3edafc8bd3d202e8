package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.InternalUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/// The server side of one challenge-response login. Valid for a single attempt.
public final class LoginChallenge {
    private final InternalPassword password;
    private final InternalUser user;
    private final byte[] key;
    private final String address;
    private final String callerNonce;
    private final String nodeNonce;

    LoginChallenge(InternalPassword password, InternalUser user, String address, String callerNonce, String nodeNonce) {
        this.password = password;
        this.user = user;
        this.key = password.keys(user).getFirst();
        this.address = address;
        this.callerNonce = callerNonce;
        this.nodeNonce = nodeNonce;
    }

    /// The login that a valid proof completes. Its user is that of the first AUTH command; the user name in the
    /// second one is ignored.
    public InternalLogin login() {
        return new InternalLogin(password, user, key);
    }

    /// The reply to the caller's first AUTH: this node's nonce, and an HMAC that proves that it knows the password.
    public String reply() {
        return LoginCall.PROOF + " " + nodeNonce + " "
                + InternalPassword.proof(key, "node", address, callerNonce, nodeNonce);
    }

    /// Whether the caller's proof is valid, and its password has not been removed since the challenge.
    /// Compares in constant time.
    public boolean verify(byte[] proof) {
        String expected = InternalPassword.proof(key, "caller", address, callerNonce, nodeNonce);
        return MessageDigest.isEqual(expected.getBytes(StandardCharsets.US_ASCII), proof) && password.is(user, key);
    }
}
