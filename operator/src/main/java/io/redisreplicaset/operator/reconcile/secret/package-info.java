/// Reconciles a replica set's password and TLS Secrets.
///
/// | file | responsibility |
/// |---|---|
/// | [CredentialPrefetch] | reads the Secrets that a failover needs in advance |
/// | [SetSecrets] | the password, profile and connection Secrets |
/// | [TlsReconciler], `TlsSecrets` | certificate renewal and migration to TLS; the TLS Secrets |
/// | [NamedSecrets] | reads and writes one Secret |
/// | [SharedSecrets] | the passwords, the CA and the connection Secret of a sharded set |
@NullMarked
package io.redisreplicaset.operator.reconcile.secret;

import org.jspecify.annotations.NullMarked;
