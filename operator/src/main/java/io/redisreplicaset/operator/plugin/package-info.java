/// `kubectl rrs`: a set as a person wants to see it, with that person's own rights. It talks to the API server alone,
/// and what it asks of the operator it asks by annotation, as anybody can.
///
/// | file | duty |
/// |---|---|
/// | [KubectlCommand] | the parent command |
/// | `SetChoice`, `NamedSet` | which set in which cluster is meant; all that is read of it |
/// | `StatusCommand`, `StatusText` | `status`; the set with its tree, as lines |
/// | `FailoversCommand`, `FailoverText` | `failovers`; Events as a time line |
/// | `RestartCommand` | `restart`: requests a rolling restart, and waits for it |
/// | `PromoteCommand` | `promote`: asks for a switchover, and waits for it |
/// | `BackupCommand` | `backup`: asks for one, and waits for it |
/// | `CutoverCommand` | `cutover`: asks for the cut-over from a source, and waits for it |
/// | `CliCommand` | `cli`: redis-cli at a node, through a port-forward |
/// | `BundleCommand`, `Bundle` | `support-bundle`; the archive, and what could not be had |
/// | `PluginProblem` | something that the user can put right |
@NullMarked
package io.redisreplicaset.operator.plugin;

import org.jspecify.annotations.NullMarked;
