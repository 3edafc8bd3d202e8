/// Certificates: which ones a set should have at a moment, and how running nodes get from theirs to those.
///
/// ```
/// the user's Secrets ──► CertificateRules ──┐
///                                           ├──► wanted ──► Rollover ──► <set>-tls-nodes ──► pods, operator
/// <set>-tls-ca ────────► OwnAuthorities ────┘                  ▲
///                                               what the nodes say they have
/// ```
///
/// Pods never mount a user's Secret. They mount a copy that was checked, so a Secret that breaks or goes reaches no
/// node, and a new CA can be trusted before it is used, whoever made it. Pure: time and randomness are handed in.
///
/// | file | duty |
/// |---|---|
/// | [Credentials] | a certificate, its key, and the CAs that are trusted |
/// | [CertificateRules], [UnfitException] | whether the user's files would work; why not |
/// | [OwnAuthorities], `Authority` | when the operator renews its CA and its certificate; how it makes them |
/// | [Rollover] | the next change of the nodes' files |
/// | [TlsReport] | the condition `TlsReady` |
/// | [Pem] | certificates and keys as text |
@NullMarked
package io.redisreplicaset.operator.tls;

import org.jspecify.annotations.NullMarked;
