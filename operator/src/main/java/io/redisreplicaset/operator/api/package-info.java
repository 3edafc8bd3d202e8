/// The user-facing API: the `RedisReplicaSet` resource, its reasons and phases, and spec validation.
///
/// Depends on no other package of this project. The CRD in `crds/` is generated from these classes, and a test keeps
/// the two in sync.
///
/// ```
/// API server object ───► SpecReader (never fails) ──► RedisReplicaSetSpec ──► SpecRules ──► Accepted, or the problems
/// a file ──► Manifest (unknown fields are problems) ─────────┘
/// ```
///
/// Start with [RedisReplicaSetSpec].
@NullMarked
package io.redisreplicaset.operator.api;

import org.jspecify.annotations.NullMarked;
