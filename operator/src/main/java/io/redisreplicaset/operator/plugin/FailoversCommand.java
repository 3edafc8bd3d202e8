package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import picocli.CommandLine.Command;

/// `kubectl rrs failovers SET`: prints a timeline of recent failovers and switchovers.
@Command(name = "failovers", description = "Shows a timeline of the set's failovers and switchovers, from its Events.")
final class FailoversCommand extends PluginCommand {
    @Override
    int run(NamedSet named) throws PluginException {
        RedisReplicaSet set = named.read();
        FailoverText.lines(set.getStatus(), named.events(set)).forEach(this::print);
        return 0;
    }
}
