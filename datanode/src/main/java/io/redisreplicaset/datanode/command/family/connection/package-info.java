/// Connection commands: authentication, database selection, protocol version and CLIENT.
///
/// | file | responsibility |
/// |---|---|
/// | [ConnectionCommands] | AUTH, HELLO, SELECT, PING and similar |
/// | `InternalAuthCommand` | challenge-response authentication of internal users |
/// | `ClientCommands` | CLIENT: lists, names, kills and pauses clients |
/// | `ClientFilter` | the filters of CLIENT LIST and CLIENT KILL |
/// | `TrackingCommands`, `TrackingOptions` | CLIENT TRACKING and related subcommands; parses its options |
@NullMarked
package io.redisreplicaset.datanode.command.family.connection;

import org.jspecify.annotations.NullMarked;
