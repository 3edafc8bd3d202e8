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
/// | file | duty |
/// |---|---|
/// | [Credentials] | a certificate, its key, and the trusted CAs |
/// | [CertificateRules], [InvalidTlsSecretException] | validates the user's TLS Secrets; the validation error |
/// | [ManagedCas], `CertificateAuthority` | the renewal schedule for operator-managed certificates; issues them |
/// | [Rollover] | the next step of a certificate rotation |
/// | [TlsReport] | the `TlsReady` condition |
/// | [ClientTls] | the SSLContext of an outgoing connection |
/// | [Pem] | PEM encoding and parsing |
/// | `AlternativeNames` | the DNS names and IP addresses in a certificate |
@NullMarked
package io.redisreplicaset.operator.tls;

import org.jspecify.annotations.NullMarked;
