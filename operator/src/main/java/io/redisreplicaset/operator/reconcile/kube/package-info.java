/// Shared code for Kubernetes API requests.
///
/// | file | responsibility |
/// |---|---|
/// | [BackgroundApiWrite] | API writes that must not delay a failover |
/// | [SetStore] | reads the resource of either kind of set, and writes its status |
/// | [StatusWriter], `StatusTree` | status updates that also work with an older CRD; what such a CRD leaves out |
/// | [ApiServerWait] | waits until a kind of resource can be listed |
/// | [Obstacles] | the operations that currently fail or hang for one set |
/// | [Warnings] | the warning Events that explain a stuck pod |
/// | [ReconcilePredicate] | which changes to a set trigger a reconcile |
/// | [OperatorEnvironment] | the Kubernetes client, Event recorder, metrics and clocks |
/// | [ApiErrors], [OwnerChecks] | interprets API errors; checks that a set owns an object |
@NullMarked
package io.redisreplicaset.operator.reconcile.kube;

import org.jspecify.annotations.NullMarked;
