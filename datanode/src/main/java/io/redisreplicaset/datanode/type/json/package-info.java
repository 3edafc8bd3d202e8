/// The JSON data type, as in Redis 8.8's module `ReJSON`.
///
/// This package connects it to snapshots, the AOF and slot migration: start with [JsonType]. Each subpackage imports
/// only those above it.
///
/// | package | job |
/// |---|---|
/// | `text` | decodes JSON text and CBOR; prints numbers and strings |
/// | `store` | holds, reads, edits and prints documents off the heap |
/// | `path` | parses and evaluates both path syntaxes |
/// | `dialect` | decides which writes of another server an import may apply |
/// | `command` | the `JSON.*` commands |
@NullMarked
package io.redisreplicaset.datanode.type.json;

import org.jspecify.annotations.NullMarked;
