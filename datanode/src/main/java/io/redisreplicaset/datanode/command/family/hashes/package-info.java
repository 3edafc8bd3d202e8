/// Hash commands.
///
/// | file | responsibility |
/// |---|---|
/// | [HashCommands] | HSET, HGET, HDEL and similar |
/// | `HashNumberCommands` | HINCRBY and HINCRBYFLOAT |
/// | `FieldExpiryCommands` | field TTLs: HEXPIRE and similar (Redis 7.4) |
/// | `FieldValueCommands` | HGETEX, HSETEX and HGETDEL (Redis 8.0) |
/// | `FieldTtls` | parsing and propagation of field TTLs |
/// | `FieldOptions` | the arguments of HGETEX and HSETEX |
@NullMarked
package io.redisreplicaset.datanode.command.family.hashes;

import org.jspecify.annotations.NullMarked;
