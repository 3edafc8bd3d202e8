/// The `kubectl rrs` plugin. It talks only to the API server, with the user's own permissions, and sends requests to
/// the operator through annotations that users can also set by hand.
///
/// | file | duty |
/// |---|---|
/// | [KubectlCommand] | the parent command |
/// | `PluginCommand`, `NamedSet` | the base of the commands, which selects a set; API access to its namespace |
/// | `SetLookup`, `TargetSet` | resolves the argument `SET`; the replica set or sharded set that it names |
/// | `StatusCommand`, `StatusText` | `status`; formats the replica set and its topology |
/// | `FailoversCommand`, `FailoverText` | `failovers`; formats Events as a timeline |
/// | `RestartCommand` | `restart`: requests a rolling restart, and waits for it |
/// | `PromoteCommand` | `promote`: requests a switchover, and waits for it |
/// | `BackupCommand` | `backup`: requests a backup, and waits for it |
/// | `ArchiveListCommand` | `archive`: prints the restorable windows and the flushes |
/// | `ImportingSet` | the import of a replica set or a sharded set |
/// | `CutoverCommand` | `cutover`: requests the cut-over from a source, and waits for it |
/// | `CliCommand` | `cli`: connects redis-cli to a data node through a port-forward |
/// | `PortForwards` | the port-forwards of `cli` |
/// | `ClusterRelay`, `RedirectRewriter`, `RelayTls` | lets redis-cli follow `MOVED` through port-forwards |
/// | `BundleCommand`, `Bundle` | `support-bundle`; the zip archive, with a list of the items that failed |
/// | `PluginException` | an error that the user can fix |
/// | `ShardedStatusText` | the output of `status` for a sharded set |
/// | `ReplicationText` | the lines of `status` about backlogs and full syncs |
@NullMarked
package io.redisreplicaset.operator.plugin;

import org.jspecify.annotations.NullMarked;
