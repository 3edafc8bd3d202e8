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
/// | file | what |
/// |---|---|
/// | [ScriptEngine] | compiles and runs scripts |
/// | [Script], `ScriptFlag`, `Shebang` | a compiled script, its flags and its shebang line |
/// | [ScriptCache] | the script cache for EVALSHA |
/// | [ScriptSources] | the script sources shared by all replica set members |
/// | [FunctionEngine], `Registration` | loads libraries and calls functions; `redis.register_function` |
/// | [FunctionLibraries], [FunctionLibrary], `LibraryShebang` | the library registry; one library; its shebang |
/// | [LibraryFunction], [ScriptCode] | a function; the interface shared by functions and scripts |
/// | `Sandbox` | the read-only environment of scripts and functions |
/// | [ScriptHost], [ScriptLog], [ScriptFailure] | the interfaces to the server and its log; an error reply |
/// | `RedisLibrary` | the `redis` table |
/// | `ReplyReader`, `ReplyWriter` | convert RESP to Lua values, and Lua values to RESP |
/// | [ScriptKilledException] | aborts a killed script |
@NullMarked
package io.redisreplicaset.datanode.script;

import org.jspecify.annotations.NullMarked;
