/// Compiles, caches and runs Lua scripts and functions, and converts their results to replies. Scripts reach the server
/// only through [ScriptHost].
///
/// ```
///   EVAL  -> ScriptCache       -> ScriptEngine   --.
///   FCALL -> FunctionLibraries -> FunctionEngine --'-> Sandbox -> redis.call -> ScriptHost
///                                                       | script.library    the standard libraries
///                                                       | script.lua        the language
/// ```
/// Lua is reimplemented in Java. The C interpreter has sandbox escapes (CVE-2025-49844 is in its parser, which every
/// EVAL reaches) and needs a native build per platform, and neither it nor existing Java interpreters can be held to a
/// memory limit. Here scripts cannot reach raw memory, recursion uses no JVM stack, and
/// [io.redisreplicaset.datanode.script.lua.Meter] accounts for work and memory.
///
/// Start with [ScriptEngine] and [FunctionEngine].
@NullMarked
package io.redisreplicaset.datanode.script;

import org.jspecify.annotations.NullMarked;
