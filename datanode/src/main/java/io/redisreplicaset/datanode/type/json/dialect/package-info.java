/// Decides which JSON writes of an import's source may be applied here. RedisJSON and valkey-json replicate commands
/// verbatim, and their versions store different values for some. Only forms that are known to agree are allowed. Any
/// other fails the link before it changes anything, and the next full sync brings the source's value.
///
/// Start with [JsonImportRules]. [Dialect] says how a source may differ, and the other `Rules` classes hold the
/// allow-list. `docs/reference/json-import.md` describes it for users.
@NullMarked
package io.redisreplicaset.datanode.type.json.dialect;

import org.jspecify.annotations.NullMarked;
