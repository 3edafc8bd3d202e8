package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.SetUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/// The node's half of one login: what it told a caller, and what it wants to hear. Good for one answer.
public final class LoginChallenge {
    private final SetUser user;
    private final byte[] key;
    private final String address;
    private final String callerNonce;
    private final String nodeNonce;

    LoginChallenge(SetUser user, byte[] key, String address, String callerNonce, String nodeNonce) {
        this.user = user;
        this.key = key;
        this.address = address;
        this.callerNonce = callerNonce;
        this.nodeNonce = nodeNonce;
    }

    /// Whom the caller becomes by meeting it, whatever name stands beside its proof.
    public SetUser user() {
        return user;
    }

    /// The reply to the caller's hello.
    public String reply() {
        return LoginCall.PROOF + " " + nodeNonce + " "
                + SetPassword.proof(key, "node", address, callerNonce, nodeNonce);
    }

    /// Whether the caller knows the password. Takes as long for a wrong proof as for the right one.
    public boolean isMetBy(byte[] proof) {
        String wanted = SetPassword.proof(key, "caller", address, callerNonce, nodeNonce);
        return MessageDigest.isEqual(wanted.getBytes(StandardCharsets.US_ASCII), proof);
    }
}
