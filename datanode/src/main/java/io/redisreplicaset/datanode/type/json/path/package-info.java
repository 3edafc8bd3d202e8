/// Paths into JSON documents, as RedisJSON 8.8 reads them. A path that is `$`, or starts with `$.` or `$[`, is a
/// JSONPath. Any other is a legacy path, which is the same language without the `$`; only the replies differ.
///
/// Start with [JsonPath]. [PathParser] turns the text into [Segment]s, and [Evaluator] applies them to a document
/// within a [PathBudget]. [ConcretePath] prints the path of one location, for replication and the AOF. [PathLimits] has
/// the bounds.
@NullMarked
package io.redisreplicaset.datanode.type.json.path;

import org.jspecify.annotations.NullMarked;
