package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `kubectl rrs failovers SET`: prints a timeline of recent failovers and switchovers.
@Command(name = "failovers", description = "Shows a timeline of the set's failovers and switchovers, from its Events.")
final class FailoversCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private SetOptions choice = new SetOptions();

    @Override
    public Integer call() throws PluginException {
        try (NamedSet named = choice.open()) {
            RedisReplicaSet set = named.read();
            FailoverText.lines(set.getStatus(), named.events(set))
                    .forEach(spec.commandLine().getOut()::println);
            return 0;
        }
    }
}
