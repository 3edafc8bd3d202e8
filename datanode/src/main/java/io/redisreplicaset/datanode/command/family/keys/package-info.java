/// Generic key commands: deletion, renaming, TTLs and scanning.
///
/// | file | responsibility |
/// |---|---|
/// | [KeyCommands] | DEL, RENAME, COPY, TYPE and similar |
/// | `ExpiryCommands` | EXPIRE, TTL and similar |
/// | `ScanCommands` | SCAN, KEYS, RANDOMKEY |
/// | `VisibleKeySearch` | RANDOMKEY on a shard whose keys are mostly hidden |
/// | `ObjectCommands` | OBJECT |
/// | `DumpCommands`, `RestoredValue` | DUMP and RESTORE; the value that RESTORE decodes |
/// | `MigrateCommand` | MIGRATE |
/// | `SortCommands`, `SortOptions`, `SortPattern` | SORT; its options; its BY and GET patterns |
@NullMarked
package io.redisreplicaset.datanode.command.family.keys;

import org.jspecify.annotations.NullMarked;
