/// TLS certificates: determines the desired ones for a replica set, and rotates running data nodes to them.
///
/// ```
/// the user's Secrets ──► CertificateRules ──┐
///                                           ├──► desired ─► Rollover ──► <set>-tls-nodes ──► pods, operator
/// <set>-tls-ca ────────► ManagedCas ────────┘                  ▲
///                                               certificates reported by data nodes
/// ```
///
/// Pods mount a validated copy, never the user's Secret. A broken or deleted Secret therefore affects no data node, and
/// any new CA can be trusted before it is used. Pure: time and randomness are arguments.
///
/// Start with [Credentials].
@NullMarked
package io.redisreplicaset.operator.tls;

import org.jspecify.annotations.NullMarked;
