package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// The errors that several JSON commands share. Their texts are RedisJSON's, even where those lack an error code.
final class JsonErrors {
    private JsonErrors() {}

    static ErrorReply wrongKeyType() {
        return new ErrorReply("Existing key has wrong Redis type");
    }

    static ErrorReply noKey() {
        return new ErrorReply("ERR could not perform this operation on a key that doesn't exist");
    }

    static ErrorReply notAtRoot() {
        return new ErrorReply("ERR new objects must be created at the root");
    }

    static ErrorReply noPath() {
        return new ErrorReply("ERR Path does not exist");
    }

    static ErrorReply noPathOr(String alternative) {
        return new ErrorReply("ERR Path does not exist or " + alternative);
    }

    static ErrorReply wrongValueType(String expected) {
        return new ErrorReply("WRONGTYPE wrong type of path value - expected " + expected);
    }

    static ErrorReply wrongArity(Invocation in) {
        return ErrorReply.wrongArity(in.spec().name());
    }
}
