package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;

/// The reply of MODULE LIST, which HELLO includes. Clients detect JSON and Bloom filters by it.
public final class ModuleList {
    private ModuleList() {}

    public static void write(RespWriter reply, List<DataType> types) {
        reply.array(types.size());
        for (DataType type : types) {
            MapWriter fields = new MapWriter(reply);
            fields.text("name", type.moduleName());
            fields.integer("ver", type.moduleVersion());
            fields.text("path", "");
            fields.field("args").array(0);
            fields.end();
        }
    }
}
