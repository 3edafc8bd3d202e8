package io.redisreplicaset.operator.failure;

/// Ends an action because of an [Obstacle] whose cause the operator has found itself.
public final class ObstacleException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final Obstacle.Cause kind;

    public ObstacleException(Obstacle obstacle) {
        super(obstacle.failure());
        this.kind = obstacle.cause();
    }

    Obstacle obstacle() {
        return new Obstacle(kind, String.valueOf(getMessage()));
    }
}
