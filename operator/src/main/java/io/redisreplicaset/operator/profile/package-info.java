/// What changes on running nodes: settings, users and passwords. Together they are a set's *profile*. Pure.
///
/// ```
///   spec, Secrets ──► tried on one replica ──► stored ──► sent to each node, the master last
///                            │                   └──────► read by each node that starts
///                            └─ refused: an event, and no node has the change
/// ```
///
/// The stored profile is all the memory there is, so any step may be a coordinator's last.
///
/// | file | duty |
/// |---|---|
/// | [Profile], [Account] | what is stored and sent; one user in it |
/// | [ProfileText] | a profile as the nodes read it |
/// | [ProfileWish], [ProfileNode] | what is wanted; what is known of one node |
/// | [ProfilePlanner], [ProfileStep] | decides what comes next; that decision |
/// | [Proposal] | a change that a node may refuse |
/// | `Rotation` | the steps from one password to the next |
@NullMarked
package io.redisreplicaset.operator.profile;

import org.jspecify.annotations.NullMarked;
