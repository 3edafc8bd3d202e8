package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Ast.Block;
import io.redisreplicaset.datanode.script.lua.Ast.Capture;
import io.redisreplicaset.datanode.script.lua.Ast.Expression;
import io.redisreplicaset.datanode.script.lua.Ast.LocalVariable;
import io.redisreplicaset.datanode.script.lua.Ast.Statement;
import io.redisreplicaset.datanode.script.lua.Ast.Suffixed;
import java.util.ArrayList;
import java.util.List;

/// Compiles the statements of one function to instructions.
final class FunctionCompiler {
    /// A loop that is being compiled.
    ///
    /// @param firstVariable the first register of the variables declared in the loop
    private record Loop(int firstVariable, List<Integer> breaks) {}

    private final Emitter out;
    private final ExpressionCompiler expressions;
    private final List<LocalVariable> visible = new ArrayList<>();
    private final List<Loop> loops = new ArrayList<>();

    private FunctionCompiler(String chunk) {
        out = new Emitter(chunk);
        expressions = new ExpressionCompiler(out, chunk);
    }

    static Prototype compile(Ast.Function function, String chunk) {
        return new FunctionCompiler(chunk).compile(function);
    }

    private Prototype compile(Ast.Function function) {
        for (LocalVariable parameter : function.parameters()) {
            declare(parameter, out.reserve(1));
        }
        LocalVariable table = function.argumentTable();
        if (table != null) {
            declare(table, out.reserve(1));
            if (function.makesArgumentTable()) {
                out.emit(function.line(), Op.GET_VARARGS_TABLE, table.register, 0, 0);
            } else {
                out.emit(function.line(), Op.CLEAR, table.register, 1, 0);
            }
        }
        block(function.body());
        out.emit(function.endLine(), Op.RETURN, 0, 0, 0);
        int[] captures = function.captures().stream()
                .mapToInt(FunctionCompiler::captureOperand)
                .toArray();
        return out.finish(captures, function.parameters().size(), function.isVararg());
    }

    private static int captureOperand(Capture capture) {
        LocalVariable variable = capture.variable();
        return variable == null ? ~capture.upvalue() : variable.register;
    }

    private void declare(LocalVariable variable, int register) {
        variable.register = register;
        visible.add(variable);
    }

    // ---- Compiling blocks, and closing their scopes

    private void block(Block block) {
        int variables = visible.size();
        int registers = out.free();
        block.statements().forEach(this::statement);
        closeUpvalues(registers, 0);
        leaveScope(variables, registers);
    }

    private void leaveScope(int variables, int registers) {
        visible.subList(variables, visible.size()).clear();
        out.free(registers);
    }

    /// Emits an instruction to close upvalues if any variable from `fromRegister` upwards is captured.
    private void closeUpvalues(int fromRegister, int line) {
        for (LocalVariable variable : visible) {
            if (variable.isCaptured && variable.register >= fromRegister) {
                out.emit(line, Op.CLOSE_UPVALUES, fromRegister, 0, 0);
                return;
            }
        }
    }

    private void statement(Statement statement) {
        switch (statement) {
            case Ast.Declaration some -> declaration(some);
            case Ast.LocalFunction some -> {
                declare(some.variable(), out.reserve(1));
                expressions.into(some.function(), some.variable().register);
            }
            case Ast.Assignment some -> assignment(some);
            case Ast.CallStatement some -> expressions.calls().call(some.call(), 0);
            case Ast.Do some -> block(some.block());
            case Ast.While some -> whileLoop(some);
            case Ast.Repeat some -> repeatLoop(some);
            case Ast.If some -> condition(some);
            case Ast.NumericFor some -> numericFor(some);
            case Ast.GenericFor some -> genericFor(some);
            case Ast.Return some -> returned(some);
            case Ast.Break some -> {
                Loop loop = loops.getLast();
                closeUpvalues(loop.firstVariable(), some.line());
                loop.breaks().add(out.emit(some.line(), Op.JUMP, 0, 0, 0));
            }
        }
        out.free(visible.isEmpty() ? 0 : visible.getLast().register + 1);
    }

    // ---- Compiling declarations, assignments and returns

    private void declaration(Ast.Declaration declaration) {
        int first = out.free();
        expressions.calls().values(declaration.values(), declaration.variables().size(), declaration.line());
        for (LocalVariable variable : declaration.variables()) {
            declare(variable, first++);
        }
    }

    private void assignment(Ast.Assignment assignment) {
        List<Expression> targets = assignment.targets();
        if (targets.size() == 1 && assignment.values().size() == 1) {
            expressions.calls().assign(targets.getFirst(), assignment.values().getFirst(), assignment.line());
            return;
        }
        List<int[]> places = new ArrayList<>();
        for (Expression target : targets) {
            places.add(
                    target instanceof Suffixed element
                            ? expressions.calls().targetOperands(element, true)
                            : new int[0]);
        }
        int first = out.free();
        expressions.calls().values(assignment.values(), targets.size(), assignment.line());
        // Assign from right to left, as C Lua does.
        for (int i = targets.size() - 1; i >= 0; i--) {
            expressions.calls().store(targets.get(i), places.get(i), first + i, assignment.line());
        }
    }

    private void returned(Ast.Return statement) {
        List<Expression> values = statement.values();
        if (values.size() == 1 && values.getFirst() instanceof Suffixed call && call.last() instanceof Ast.Invocation) {
            expressions.calls().tailCall(call);
            out.emit(statement.line(), Op.RETURN_OPEN, 0, 0, 0);
            return;
        }
        if (values.size() == 1 && values.getFirst() instanceof Ast.Local(var variable)) {
            out.emit(statement.line(), Op.RETURN, variable.register, 1, 0);
            return;
        }
        int first = out.free();
        boolean isOpen = expressions.calls().openValues(values);
        int fixed = values.size() - (isOpen ? 1 : 0);
        out.emit(statement.line(), isOpen ? Op.RETURN_OPEN : Op.RETURN, first, fixed, 0);
    }

    // ---- Compiling if statements and loops

    @SuppressWarnings("ReferenceEquality") // the last branch is found with ==, since branches can be equal
    private void condition(Ast.If statement) {
        List<Integer> ends = new ArrayList<>();
        Block otherwise = statement.otherwise();
        for (Ast.Branch branch : statement.branches()) {
            List<Integer> unless = expressions.jumpUnless(branch.condition());
            block(branch.block());
            if (otherwise != null || branch != statement.branches().getLast()) {
                ends.add(out.emit(statement.line(), Op.JUMP, 0, 0, 0));
            }
            out.patchToHere(unless);
        }
        if (otherwise != null) {
            block(otherwise);
        }
        out.patchToHere(ends);
    }

    private Loop beginLoop() {
        Loop loop = new Loop(out.free(), new ArrayList<>());
        loops.add(loop);
        return loop;
    }

    private void endLoop(Loop loop) {
        loops.removeLast();
        out.patchToHere(loop.breaks());
    }

    private void whileLoop(Ast.While statement) {
        int start = out.here();
        List<Integer> unless = expressions.jumpUnless(statement.condition());
        Loop loop = beginLoop();
        block(statement.block());
        out.emit(statement.line(), Op.JUMP, start, 0, 0);
        out.patchToHere(unless);
        endLoop(loop);
    }

    private void repeatLoop(Ast.Repeat statement) {
        int start = out.here();
        Loop loop = beginLoop();
        int variables = visible.size();
        int registers = out.free();
        statement.block().statements().forEach(this::statement);
        List<Integer> unless = expressions.jumpUnless(statement.condition());
        closeUpvalues(registers, statement.line());
        int end = out.emit(statement.line(), Op.JUMP, 0, 0, 0);
        out.patchToHere(unless);
        closeUpvalues(registers, statement.line());
        out.emit(statement.line(), Op.JUMP, start, 0, 0);
        out.patchToHere(end);
        leaveScope(variables, registers);
        endLoop(loop);
    }

    private void numericFor(Ast.NumericFor statement) {
        int before = out.free();
        int control = expressions.next(statement.start());
        expressions.next(statement.limit());
        Expression step = statement.step();
        expressions.next(step == null ? new Ast.Constant(LuaNumber.of(1)) : step);
        int begin = out.emit(statement.line(), Op.BEGIN_FOR, control, 0, 0);
        Loop loop = beginLoop();
        int start = out.here();
        loopBlock(List.of(statement.variable()), statement.block());
        out.target(out.emit(statement.line(), Op.NEXT_FOR, control, 0, 0), start);
        out.patchToHere(begin);
        endLoop(loop);
        out.free(before);
    }

    private void genericFor(Ast.GenericFor statement) {
        int before = out.free();
        int control = out.free();
        expressions.calls().values(statement.values(), 3, statement.line());
        int begin = out.emit(statement.line(), Op.JUMP, 0, 0, 0);
        Loop loop = beginLoop();
        int start = out.here();
        loopBlock(statement.variables(), statement.block());
        out.patchToHere(begin);
        out.emit(
                statement.line(),
                Op.CALL_ITERATOR,
                control,
                2,
                statement.variables().size());
        out.target(out.emit(statement.line(), Op.NEXT_ITERATOR, control, 0, 0), start);
        endLoop(loop);
        out.free(before);
    }

    private void loopBlock(List<LocalVariable> variables, Block block) {
        int before = visible.size();
        int first = out.reserve(variables.size());
        int register = first;
        for (LocalVariable variable : variables) {
            declare(variable, register++);
        }
        block(block);
        closeUpvalues(first, 0);
        leaveScope(before, first);
    }
}
