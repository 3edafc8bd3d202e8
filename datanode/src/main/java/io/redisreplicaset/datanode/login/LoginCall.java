package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.SetUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/// The caller's half of one login, on one connection. `package-info` draws it.
public final class LoginCall {
    /// Begins a login. The number is the version of all that follows from it.
    public static final String HELLO = "HELLO-1";

    public static final String PROOF = "PROOF-1";

    /// Why a node of the set may fail to prove itself, for people who read logs.
    public static final String POSSIBLE_CAUSES = "it has another password, or its address is translated on the way";

    private static final String USER = SetUser.NODE.user().name();

    private final SetPassword password;
    private final String address;
    private final String nonce;

    LoginCall(SetPassword password, String address, String nonce) {
        this.password = password;
        this.address = address;
        this.nonce = nonce;
    }

    /// The first command of the connection.
    public List<String> hello() {
        return List.of("AUTH", USER, HELLO, nonce);
    }

    /// The second command, which this node is logged in with.
    ///
    /// @param answer what came back for [#hello]
    /// @return empty where the other side did not prove that it is of this set: nothing more may be said to it
    public Optional<List<String>> proof(String answer) {
        String[] words = answer.split(" ", -1);
        if (words.length != 3 || !words[0].equals(PROOF) || !SetPassword.isNonce(words[1])) {
            return Optional.empty();
        }
        for (byte[] key : password.keys(SetUser.NODE)) {
            byte[] wanted = utf8(SetPassword.proof(key, "node", address, nonce, words[1]));
            if (MessageDigest.isEqual(wanted, utf8(words[2]))) {
                String own = SetPassword.proof(key, "caller", address, nonce, words[1]);
                return Optional.of(List.of("AUTH", USER, PROOF, own));
            }
        }
        return Optional.empty();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
