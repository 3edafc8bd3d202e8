package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAux;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;

/// Builds an RDB without keys, for `redis-cli --functions-rdb`.
final class FunctionsOnlyRdb {
    private FunctionsOnlyRdb() {}

    static ByteBuf bytes(Clock clock, Functions functions, RdbMetadataSource facts, boolean withFunctions) {
        RdbWriter writer = new RdbWriter(false, true);
        writer.begin();
        SnapshotAux.write(writer, facts, clock.unixMillis(), 0);
        if (withFunctions) {
            functions.write(writer);
        }
        writer.end();
        return Unpooled.copiedBuffer(writer.buffer(), 0, writer.size());
    }
}
