/// Has the JVM link and compile code before clients wait for it, by running it on throwaway state. Only `server`
/// imports this package.
///
/// The AOT training (`config/image/training`) comes first, since it costs nothing at run time. This package covers
/// what its cache lacks: compiled code, initialized classes, and cluster mode.
///
/// | file | responsibility |
/// |---|---|
/// | [WarmUpScheduler], [WarmUpRun] | when the JIT warm-up runs; its thread and CPU limit |
/// | `WarmUpWorkload`, [ScratchMaster] | its requests; the throwaway master that serves them |
/// | [ScriptRehearsal] | runs a script at startup, to shorten the first real one |
/// | [HandoverRehearsal] | runs a slot migration when a shard starts, to shorten the first real one |
@NullMarked
package io.redisreplicaset.datanode.warmup;

import org.jspecify.annotations.NullMarked;
