package io.redisreplicaset.datanode.type.json.path.regex;

import io.redisreplicaset.datanode.type.json.path.regex.Term.At;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Choice;
import io.redisreplicaset.datanode.type.json.path.regex.Term.OneOf;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Repeat;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Sequence;
import java.util.ArrayList;
import java.util.List;

/// The NFA of a pattern, by Thompson's construction. States refer to each other by their index in `states`.
record Program(List<State> states, int start) {
    sealed interface State {}

    record Consume(OneOf term, int next) implements State {}

    record Check(Anchor anchor, int next) implements State {}

    record Fork(int first, int second) implements State {}

    record Accept() implements State {}

    static Program of(Term term) {
        List<State> states = new ArrayList<>();
        int start = compile(term, add(new Accept(), states), states);
        return new Program(states, start);
    }

    /// Adds the states that match `term` and go on to `next`, and returns the first. It always adds one or more, so the
    /// limit on states also ends a repetition of nothing.
    private static int compile(Term term, int next, List<State> states) {
        return switch (term) {
            case OneOf one -> add(new Consume(one, next), states);
            case At(Anchor anchor) -> add(new Check(anchor, next), states);
            case Sequence(List<Term> terms) -> {
                int first = terms.isEmpty() ? add(new Fork(next, next), states) : next;
                for (Term part : terms.reversed()) {
                    first = compile(part, first, states);
                }
                yield first;
            }
            case Choice(List<Term> terms) -> {
                int first = compile(terms.getFirst(), next, states);
                for (Term other : terms.subList(1, terms.size())) {
                    first = add(new Fork(first, compile(other, next, states)), states);
                }
                yield first;
            }
            case Repeat repeat -> compileRepeat(repeat, next, states);
        };
    }

    private static int compileRepeat(Repeat repeat, int next, List<State> states) {
        int first = add(new Fork(next, next), states);
        if (repeat.max() == Repeat.UNBOUNDED) {
            states.set(first, new Fork(compile(repeat.term(), first, states), next));
        }
        for (int i = repeat.min(); i < repeat.max(); i++) {
            first = add(new Fork(compile(repeat.term(), first, states), next), states);
        }
        for (int i = 0; i < repeat.min(); i++) {
            first = compile(repeat.term(), first, states);
        }
        return first;
    }

    private static int add(State state, List<State> states) {
        if (states.size() == Regex.MAX_STATES) {
            throw RegexException.unsupported("needs more than " + Regex.MAX_STATES + " states");
        }
        states.add(state);
        return states.size() - 1;
    }
}
