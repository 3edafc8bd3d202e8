package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.InternalUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/// The client side of one challenge-response login. See `package-info` for the protocol.
public final class LoginCall {
    /// The AUTH argument that starts a login. The suffix is the protocol version.
    public static final String HELLO = "HELLO-1";

    public static final String PROOF = "PROOF-1";

    /// The hint that is logged when another data node fails authentication.
    public static final String POSSIBLE_CAUSES = "it uses a different internal password, or NAT rewrites its address";

    private final InternalUser user;
    private final InternalPassword password;
    private final String address;
    private final String nonce;

    LoginCall(InternalUser user, InternalPassword password, String address, String nonce) {
        this.user = user;
        this.password = password;
        this.address = address;
        this.nonce = nonce;
    }

    /// The first AUTH command of the challenge-response login. It carries this node's random nonce.
    public List<String> hello() {
        return List.of("AUTH", user.user().name(), HELLO, nonce);
    }

    /// Checks the HMAC with which the peer shows that it knows the password. If it is valid, returns the second
    /// AUTH command, which logs this node in.
    ///
    /// @param answer the peer's reply to the first AUTH command, [#hello]
    /// @return empty if the HMAC is invalid; the caller must then send nothing more
    public Optional<List<String>> proof(String answer) {
        String[] words = answer.split(" ", -1);
        if (words.length != 3 || !words[0].equals(PROOF) || !InternalPassword.isNonce(words[1])) {
            return Optional.empty();
        }
        for (byte[] key : password.keys(user)) {
            byte[] wanted = utf8(InternalPassword.proof(key, "node", address, nonce, words[1]));
            if (MessageDigest.isEqual(wanted, utf8(words[2]))) {
                String own = InternalPassword.proof(key, "caller", address, nonce, words[1]);
                return Optional.of(List.of("AUTH", user.user().name(), PROOF, own));
            }
        }
        return Optional.empty();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
