/// The libraries available to scripts: the safe subset of Lua 5.1's, plus those that Redis adds. Omits `io`,
/// `debug`, `package` and `os`. The server API adds `os.clock`.
///
/// | file | what |
/// |---|---|
/// | [StandardLibraries] | installs all libraries in a VM |
/// | [Library] | builds a table of functions |
/// | `BaseLibrary`, `Loading`, `CoroutineLibrary` | global functions; `load` and `loadstring`; `coroutine` |
/// | `StringLibrary`, `Pattern`, `Substitution`, `Formatting` | `string` |
/// | `TableLibrary`, `Sorting`, `MathLibrary`, `BitLibrary` | `table`, `math`, `bit` |
/// | `JsonLibrary`, `JsonWriter`, `JsonReader` | `cjson` |
/// | `MessagePackLibrary`, `MessagePackReader` | `cmsgpack` |
/// | `StructLibrary`, `StructFormat` | `struct` |
@NullMarked
package io.redisreplicaset.datanode.script.library;

import org.jspecify.annotations.NullMarked;
