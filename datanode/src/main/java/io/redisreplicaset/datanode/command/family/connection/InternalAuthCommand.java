package io.redisreplicaset.datanode.command.family.connection;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.login.LoginChallenge;

/// The challenge-response login used by the operator, other data nodes and backup jobs. It has two steps:
///
/// 1. `AUTH <user> HELLO-1 <nonce>` returns a challenge.
/// 2. `AUTH <user> PROOF-1 <proof>` answers it.
///
/// To log in by hand, use `AUTH replicaset <password>` instead.
final class InternalAuthCommand {
    /// The length of an internal login, `AUTH <user> <step> <argument>`. No standard Redis AUTH has this many words.
    private static final int WORDS = 4;

    private InternalAuthCommand() {}

    static boolean matches(Invocation in) {
        return in.count() == WORDS && InternalUser.named(in.text(1)).isPresent();
    }

    static void run(Invocation in, InternalPassword password) {
        switch (in.text(2)) {
            case LoginCall.HELLO -> hello(in, password);
            case LoginCall.PROOF -> proof(in);
            // Do not echo the arguments: they may be a password that contains a space.
            default -> throw new ErrorReply("ERR AUTH replicaset: expected HELLO-1 or PROOF-1 after the user name");
        }
    }

    private static void hello(Invocation in, InternalPassword password) {
        String nonce = in.text(3);
        if (!InternalPassword.isNonce(nonce)) {
            throw new ErrorReply("ERR AUTH replicaset HELLO-1: the nonce must be 32 hex digits");
        }
        Connection connection = in.client().connection();
        LoginChallenge challenge =
                password.challenge(InternalUser.named(in.text(1)).orElseThrow(), connection.localAddress(), nonce);
        in.client().challenge(challenge);
        in.reply().simple(challenge.reply());
    }

    private static void proof(Invocation in) {
        LoginChallenge challenge = in.client().takeChallenge();
        if (challenge == null || !challenge.verify(in.bytes(3))) {
            throw new ErrorReply("WRONGPASS invalid proof of the set's internal password");
        }
        in.client().loggedInInternally(challenge.login());
        in.reply().ok();
    }
}
