package io.redisreplicaset.datanode.acl;

import java.util.Set;

/// A command as rules see it.
///
/// @param number its place among all commands, in the order of their names
/// @param name in lower case; that of a subcommand with its command: `config|get`
/// @param isForEverybody whoever has not logged in yet may send it, so no rule can take it away
public record KnownCommand(
        int number, String name, Set<Category> categories, Channels channels, boolean isForEverybody) {
    public KnownCommand {
        categories = Set.copyOf(categories);
    }
}
