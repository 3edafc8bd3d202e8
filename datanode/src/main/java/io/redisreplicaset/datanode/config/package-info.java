/// Configuration: the supported `redis.conf` directives with their types, bounds, defaults and current values.
///
/// This package does no I/O. Callers read the file and act on changed values.
/// [io.redisreplicaset.datanode.config.Directives] is the single table behind `CONFIG GET`, `CONFIG SET`, the command
/// line and the file.
///
/// | file | duty |
/// |---|---|
/// | [Directives], `IgnoredDirectives` | the directive table; directives that are accepted but ignored |
/// | `OtherVersionDirectives` | the ignored directives of other Redis versions and of Valkey |
/// | [Directive], [ValueType] | one directive; parsing and formatting its value |
/// | [Settings], [SettingsBuilder] | the current values; building them from the file and the command line |
/// | [ConfigText], [ConfigRewriter] | the `redis.conf` parser; CONFIG REWRITE |
/// | [MemberSettings] | limits on CONFIG SET on a replica set member |
/// | [ConfigException], [ConfigErrors] | an invalid value; all errors of one start |
///
/// | special value types | duty |
/// |---|---|
/// | [BytesOrPercent] | bytes, or a percentage of `maxmemory` |
/// | [SavePoint], [OutputLimits] | `save`; `client-output-buffer-limit` |
/// | `EventClasses`, [Percentiles] | `notify-keyspace-events`; `latency-tracking-info-percentiles` |
/// | [OomScores], [SignalOptions] | `oom-score-adj-values`; `shutdown-on-sigterm` and `shutdown-on-sigint` |
/// | [UpstreamAddress], [ReplicaSetTlsMode] | `replicaof`; `replicaset-tls` |
/// | [Profile] | the configuration that the coordinator sends to running data nodes |
@NullMarked
package io.redisreplicaset.datanode.config;

import org.jspecify.annotations.NullMarked;
