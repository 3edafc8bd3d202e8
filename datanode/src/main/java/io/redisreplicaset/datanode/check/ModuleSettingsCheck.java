package io.redisreplicaset.datanode.check;

import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.SourceQuery;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Finds the settings of a source's modules with which its replicated commands would mean something else here.
final class ModuleSettingsCheck {
    private ModuleSettingsCheck() {}

    static void run(SourceClient client, Findings findings) throws IOException {
        List<DataType> types = AllCommands.table().dataTypes();
        SourceServer source = identify(client, SourceQuery.BASIC);
        SourceQuery query = SourceQuery.of(source, types);
        SourceQuery.settingMismatches(query.equals(SourceQuery.BASIC) ? source : identify(client, query), types)
                .forEach(line -> findings.add(Findings.Kind.SETTING, line));
    }

    private static SourceServer identify(SourceClient client, SourceQuery query) throws IOException {
        List<RespValue> replies = new ArrayList<>();
        for (List<String> request : query.requests()) {
            replies.add(client.reply(request));
        }
        return query.parse(replies);
    }
}
