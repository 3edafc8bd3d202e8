package io.redisreplicaset.operator.node;

import java.util.List;

/// The data node's side of the login handshake, for tests with a fake data node.
public final class FakeNodeLogin {
    private static final String NONCE = "00112233445566778899aabbccddeeff";

    private FakeNodeLogin() {}

    /// The reply to the first command of a connection.
    ///
    /// @param hello as it came over the wire: its last line is the caller's nonce
    /// @param address `ip:port` that the caller reached
    public static String answer(String hello, String address, String password) {
        List<String> lines = hello.lines().toList();
        NodeLogin login = new NodeLogin(SetUser.OPERATOR, password, address, lines.getLast());
        return "+PROOF-1 " + NONCE + " " + login.sign("node", NONCE) + "\r\n";
    }
}
