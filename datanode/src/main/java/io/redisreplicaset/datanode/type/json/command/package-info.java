/// The `JSON.*` commands, with the replies of RedisJSON 8.8. Start with [JsonCommands].
///
/// A read streams the matches of its [PathArgument] into the reply. A write is planned against the unchanged document
/// in a [JsonWrite], so that it can fail at any point before its last step:
///
/// ```
///   find the matches -> queue the edits and their Effects -> write the reply -> reserve memory -> apply and propagate
/// ```
///
/// Replicas and the AOF receive [Effect]s, whose paths name one value each. A change to the path evaluator or to
/// [Arithmetic] therefore cannot make members of different versions diverge, or alter the replay of an archive.
@NullMarked
package io.redisreplicaset.datanode.type.json.command;

import org.jspecify.annotations.NullMarked;
