package io.redisreplicaset.datanode.type.json.path;

import java.util.List;

/// The expression of a filter.
public sealed interface Condition {
    /// Conditions joined by `||`.
    record AnyOf(List<Condition> conditions) implements Condition {}

    /// Conditions joined by `&&`.
    record AllOf(List<Condition> conditions) implements Condition {}

    /// An operand alone. It holds if it has a value, even `false` or `null`.
    record Exists(Operand operand) implements Condition {}

    /// Holds if any value on the left and any on the right satisfy the operator. `!=` holds if `==` does not.
    record Comparison(Operand left, Operator operator, Operand right) implements Condition {}
}
