/// A Lua 5.1 compiler and virtual machine. Uses no files, sockets or clocks.
///
/// ```
///   text -> Lexer -> Parser -> Ast -> FunctionCompiler -> Prototype -> LuaVm
/// ```
///
/// Start with [LuaValue].
@NullMarked
package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.NullMarked;
