/// Mutual challenge-response authentication among data nodes and their coordinator. The password is never sent, because
/// a known IP address may have been reassigned to an unrelated pod.
///
/// ```
///   caller                                                       node
///     │   AUTH <user> HELLO-1 <callerNonce>                        │
///     ├───────────────────────────────────────────────────────────►│
///     │   +PROOF-1 <nodeNonce> <proof "node">                      │
///     │◄───────────────────────────────────────────────────────────┤
///     │   if invalid, the caller sends nothing more                │
///     │   AUTH <user> PROOF-1 <proof "caller">                     │
///     ├───────────────────────────────────────────────────────────►│
///     │   +OK, or -WRONGPASS: a retry starts again with HELLO-1    │
///     │◄───────────────────────────────────────────────────────────┤
///
///   proof <side> = HMAC-SHA256(password, "replicaset-login-1 <side> <address> <callerNonce> <nodeNonce>")
/// ```
///
/// - Each user has its own password, so a proof is valid for only one user.
/// - Both nonces are new for each login, which prevents replay.
/// - Each side signs its own label, which prevents reflecting a proof to its sender.
/// - The address is the node's `ip:port` as each side sees it. An attacker that relays the exchange to a real node has
///   a different address, so the proofs do not match.
///
/// The login does not encrypt later traffic or protect it from an on-path attacker: the network must do that.
/// `docs/development/node-protocol.md` is the specification.
///
/// Start with [LoginCall] and [LoginChallenge].
@NullMarked
package io.redisreplicaset.datanode.login;

import org.jspecify.annotations.NullMarked;
