/// The page: each set's tree as it is now, its last failovers stage by stage, and what happened. The same page for the
/// operator, which only shows, and for the local runtime, which adds [Controls].
///
/// ```
///   coordinator ──events, time lines──► SetJournal (bounded)
///        └──────────last view─────────────┐  │
///                                      ShownSet ──► SetPicture ──JSON──► Viewers ──server-sent events──► browser
/// ```
///
/// Nothing is pushed: each viewer's own thread looks at what is known anyway, four times a second. No node is asked for
/// the page, and whoever looks after a set never waits for a browser. The browser's side is three plain files in
/// `resources/page`.
///
/// | file | duty |
/// |---|---|
/// | [PageServer] | the port, and what is answered at which path |
/// | `RequestGuard` | keeps other sites and rebound names out |
/// | `Viewers` | the open streams, a bounded number |
/// | [Showcase], [ShownSet] | all that one process shows; one set of it |
/// | [SetJournal] | the last events and failovers of a set |
/// | `SetPicture`, `NodePicture` | a set and a node, as the browser gets them |
/// | `LagGauge` | how far a replica is behind, from answers of different moments |
/// | [Controls], [Button] | what can be done to a node |
@NullMarked
package io.redisreplicaset.operator.page;

import org.jspecify.annotations.NullMarked;
