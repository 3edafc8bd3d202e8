/// The `rrs` program: its command line and the operator process.
///
/// ```
///   RrsMain ──► subcommands                     rrs operator | rrs transfer | …
///                    │
///              OperatorCommand ──► OperatorProcess: client, reconciler, leader election, health
/// ```
///
/// | file | purpose |
/// |---|---|
/// | [RrsMain] | the root command and its list of subcommands |
/// | [OperatorCommand] | `rrs operator`: options and their environment variables |
/// | [OperatorProcess] | wires up, starts and shuts down the operator |
/// | [LeaderElector], `LeaseRule` | leader election; when a standby may take the lease |
/// | [HealthServer] | `/livez`, `/readyz`, `/metrics` |
/// | `OperatorSettings` | startup options |
/// | `ClusterClient`, `OperatorSdkConfig` | configure the Kubernetes client and the Java Operator SDK |
/// | `ConnectionPool`, `PingedWatch` | replace connections and watches that died without a TCP reset |
/// | `SupervisedHttpClient`, `WithoutRetryAfter` | plug the pool into fabric8; avoid a long pause after a 503 |
/// | `ApiConcurrencyLimiter` | limits concurrent API requests, with capacity reserved for failovers |
/// | `VersionCommand`, `RrsVersion` | `rrs version`; the version in the jar manifest |
/// | `DeferredController` | starts the controller for backups or sharded sets once their CRD is installed |
@NullMarked
package io.redisreplicaset.operator.app;

import org.jspecify.annotations.NullMarked;
