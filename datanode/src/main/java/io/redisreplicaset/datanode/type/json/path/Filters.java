package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.path.regex.Regex;
import io.redisreplicaset.datanode.type.json.path.regex.RegexException;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/// Tests the conditions of filters during one evaluation of a path.
final class Filters {
    /// Comparing or copying this many bytes of a string is one step.
    static final int BYTES_PER_STEP = 64;

    /// Comparing this many bytes of an array or object is one step.
    private static final int CONTAINER_BYTES_PER_STEP = 2;

    private static final int MAX_COMPILED_PATTERNS = 8;

    private record Compiled(JsonNode pattern, Regex regex) {}

    private final PathBudget budget;
    private final Deque<Compiled> compiled = new ArrayDeque<>(0);
    private long compiledBytes;
    private long reservedBytes;

    Filters(PathBudget budget) {
        this.budget = budget;
    }

    PathBudget budget() {
        return budget;
    }

    /// @param current the value of `@`
    /// @param root the value of `$`
    boolean holds(Condition condition, JsonNode current, JsonNode root) {
        budget.spend(1);
        return switch (condition) {
            case Condition.AnyOf any -> hasOutcome(true, any.conditions(), current, root);
            case Condition.AllOf all -> !hasOutcome(false, all.conditions(), current, root);
            case Condition.Exists exists -> anyValue(exists.operand(), current, root, _ -> true);
            case Condition.Comparison test -> {
                boolean hasPair = anyValue(
                        test.left(),
                        current,
                        root,
                        left -> anyValue(test.right(), current, root, right -> isPair(test, left, right)));
                yield hasPair != (test.operator() == Operator.NOT_EQUAL);
            }
        };
    }

    private boolean hasOutcome(boolean outcome, Iterable<Condition> conditions, JsonNode current, JsonNode root) {
        for (Condition condition : conditions) {
            if (holds(condition, current, root) == outcome) {
                return true;
            }
        }
        return false;
    }

    private boolean anyValue(Operand operand, JsonNode current, JsonNode root, Predicate<JsonNode> test) {
        return switch (operand) {
            case Operand.Literal literal -> test.test(literal.value());
            case Operand.Query query -> {
                // As in Redis, a `$` within a path from `@` means that `@`.
                JsonNode start = query.isRelative() ? current : root;
                yield !new Evaluator(query.segments(), start, this, (node, _) -> !test.test(node))
                        .select(0, start, null);
            }
        };
    }

    /// Whether two values satisfy the comparison. For `!=`, whether they refute it.
    private boolean isPair(Condition.Comparison test, JsonNode left, JsonNode right) {
        spendOnComparison(left, right);
        return switch (test.operator()) {
            case AT_LEAST, GREATER, AT_MOST, LESS -> test.operator().orders(left, right);
            case EQUAL, NOT_EQUAL ->
                (test.left() instanceof Operand.Query && test.right() instanceof Operand.Query)
                        ? left.deepEqualsByValue(right)
                        : Operator.EQUAL.orders(left, right);
            case MATCHES ->
                test.left() instanceof Operand.Query
                        && !(test.right() instanceof Operand.Literal literal && !literal.isPlain())
                        && matches(left, right);
        };
    }

    private void spendOnComparison(JsonNode left, JsonNode right) {
        JsonKind kind = left.kind();
        if (kind == JsonKind.STRING && right.kind() == kind) {
            budget.spend(Math.min(left.size(), right.size()) / BYTES_PER_STEP);
        } else if (kind.isContainer() && right.kind() == kind && left.size() == right.size()) {
            budget.spend(Math.max(left.memoryBytes(), right.memoryBytes()) / CONTAINER_BYTES_PER_STEP);
        }
    }

    private boolean matches(JsonNode text, JsonNode pattern) {
        if (text.kind() != JsonKind.STRING || pattern.kind() != JsonKind.STRING) {
            return false;
        }
        Regex regex = regexOf(pattern);
        budget.copy(text.size());
        budget.spend(text.size() / BYTES_PER_STEP);
        return regex.occursIn(text.stringBytes());
    }

    private Regex regexOf(JsonNode pattern) {
        budget.spend(pattern.size() / BYTES_PER_STEP);
        for (Compiled known : compiled) {
            if (known.pattern().compareString(pattern) == 0) {
                return known.regex();
            }
        }
        if (compiled.size() == MAX_COMPILED_PATTERNS) {
            compiledBytes -= compiled.removeLast().regex().heapBytes();
        }
        Regex regex = compile(pattern);
        compiledBytes += regex.heapBytes();
        if (compiledBytes > reservedBytes) {
            budget.reserveHeap(compiledBytes - reservedBytes);
            reservedBytes = compiledBytes;
        }
        compiled.addFirst(new Compiled(pattern, regex));
        return regex;
    }

    private Regex compile(JsonNode pattern) {
        try {
            Regex.requireLength(pattern.size());
            return Regex.compile(pattern.stringBytes(), budget::spend);
        } catch (RegexException e) {
            throw PathLimits.exceeded("has a regular expression that " + e.getMessage());
        }
    }
}
