/// A Lua 5.1 compiler and virtual machine. Uses no files, sockets or clocks.
///
/// ```
///   text -> Lexer -> Parser -> Ast -> FunctionCompiler -> Prototype -> LuaVm
/// ```
/// | file | what |
/// |---|---|
/// | [LuaValue] | the supertype of the value types in the next five rows |
/// | [LuaNil], [LuaBoolean], [LuaNumber], [LuaString] | nil, boolean, number, byte string |
/// | [LuaTable] | a table, with the same iteration order and length as in C Lua |
/// | `TableSize` | the sizes of the array and hash parts when a table grows |
/// | [LuaFunction] | a callable value |
/// | [Closure], [NativeFunction] | a function written in Lua; one written in Java |
/// | [LuaCoroutine], [LuaUserdata] | a coroutine; opaque userdata |
/// | `Lexer`, `Token` | split source code into tokens |
/// | `Parser`, `ExpressionParser`, `Ast` | parse statements and expressions; the AST nodes |
/// | `Scope` | the variables visible at a point in a function |
/// | `FunctionCompiler`, `ExpressionCompiler` | compile statements and expressions to instructions |
/// | `CallCompiler` | compiles indexing, calls and expression lists |
/// | `Emitter`, `Op`, [Prototype] | collects instructions; the opcodes; a compiled function |
/// | [LuaVm] | runs functions on its own stack, so Lua calls use no JVM stack |
/// | `Interpreter`, `Frame` | the interpreter loop; a call frame |
/// | `FastPath` | the inner loop for unboxed arithmetic and calls between Lua functions |
/// | [Call], `Upvalue` | the arguments of a native call; a variable captured by closures |
/// | `Operators` | slow paths of operators and indexing: string coercion and metatables |
/// | [Meter], [LuaError] | work and memory accounting, and the kill hook; an error that a script can catch |
/// | [NumberText], [LuaBuffer] | number formatting and parsing; a growable string buffer |
/// | [ShortDecimal] | fast parsing and formatting of the most common numbers |
@NullMarked
package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.NullMarked;
