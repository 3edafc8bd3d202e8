/// The external formats of JSON values: text, and the CBOR of Redis 8.8's snapshots.
///
/// A [JsonDecoder] receives its input in parts and reports each value to a [JsonSink]. It builds no tree and splits
/// long strings, so its heap does not depend on the input's size. The rules for numbers and strings are RedisJSON's.
@NullMarked
package io.redisreplicaset.datanode.type.json.text;

import org.jspecify.annotations.NullMarked;
