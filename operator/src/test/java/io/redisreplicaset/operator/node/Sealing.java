package io.redisreplicaset.operator.node;

/// Gives a simulation, which has no [NodeConnection], the production encryption of a source's credentials.
public final class Sealing {
    private Sealing() {}

    public static String seal(String password, String text) {
        return new NodeLogin(SetUser.OPERATOR, password, "", "").seal(text);
    }
}
