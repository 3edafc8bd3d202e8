package io.redisreplicaset.datanode.membership;

/// Log messages for when clients are blocked or resumed.
public enum ClientStatusMessage {
    CLIENTS_WAIT("Blocking clients: an election for a later epoch has started"),
    WRITES_WAIT("Pausing writes for a switchover"),
    CLIENTS_RESUMED("Resuming clients");

    private final String message;

    ClientStatusMessage(String message) {
        this.message = message;
    }

    public String message() {
        return message;
    }
}
