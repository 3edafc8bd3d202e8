/// The commands that users give by annotation.
///
/// Start with [AnnotationCommands] and [SourceReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.annotation;

import org.jspecify.annotations.NullMarked;
