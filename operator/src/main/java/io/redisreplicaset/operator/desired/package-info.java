/// Builds the desired Kubernetes objects of a replica set from its spec, one file per kind.
///
/// Pure: the same spec always gives the same objects. Only the generated password is random, and the caller supplies
/// the generator. Classes that compare with live objects, such as [PodDifference], receive them as arguments.
///
/// Start with [NodePods], [NodeServices] and [NodeVolumes].
///
/// Data nodes read passwords from mounted Secrets, never from arguments or environment variables.
@NullMarked
package io.redisreplicaset.operator.desired;

import org.jspecify.annotations.NullMarked;
