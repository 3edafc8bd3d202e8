package io.redisreplicaset.datanode.type.bloom;

import static io.redisreplicaset.datanode.config.Directives.MAX_BLOOM_CAPACITY;
import static io.redisreplicaset.datanode.config.Directives.MAX_BLOOM_ERROR_RATE;
import static io.redisreplicaset.datanode.config.Directives.MAX_BLOOM_EXPANSION;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The options of a command that may create a filter. They are parsed as loosely as in Redis, because an import must
/// give each command the meaning that it had there.
final class FilterOptions {
    private final Invocation in;
    private @Nullable Double errorRate;
    private @Nullable Long capacity;
    private @Nullable Long expansion;
    private boolean isNonScaling;

    /// Whether `bf-expansion-factor 0` overrides an explicit expansion.
    private boolean yieldsToDirective;

    private boolean mayCreate = true;
    private int firstItem = 2;

    private FilterOptions(Invocation in) {
        this.in = in;
    }

    /// For BF.ADD and BF.MADD, which have none.
    static FilterOptions none(Invocation in) {
        return new FilterOptions(in);
    }

    /// Parses BF.RESERVE. Its keywords count wherever they are, even as the key.
    static FilterOptions ofReserve(Invocation in) {
        FilterOptions options = new FilterOptions(in);
        options.parseErrorRate(2, "ERR bad error rate", "ERR error rate must be in the range (0.000000, 1.000000)");
        options.capacity = inRange(in, 3, "capacity", 1, MAX_BLOOM_CAPACITY);
        options.isNonScaling = indexOf(in, "nonscaling") >= 0;
        int at = indexOf(in, "expansion") + 1;
        if (at == in.count()) {
            throw new ErrorReply("ERR no expansion");
        }
        if (at > 0) {
            boolean expands = in.longArgument(at, Long.MIN_VALUE, Long.MAX_VALUE, "ERR bad expansion") != 0;
            if (expands && (options.isNonScaling || forbidsScaling(in))) {
                throw new ErrorReply("Nonscaling filters cannot expand");
            }
            options.expansion = inRange(in, at, "expansion", 0, MAX_BLOOM_EXPANSION);
        }
        return options;
    }

    /// A replicated command has passed this check with its master's directive.
    private static boolean forbidsScaling(Invocation in) {
        return !in.client().isUpstream() && in.node().settings().getLong(Directives.BLOOM_EXPANSION) == 0;
    }

    private static int indexOf(Invocation in, String keyword) {
        return IntStream.range(1, in.count())
                .filter(i -> in.is(i, keyword))
                .findFirst()
                .orElse(-1);
    }

    private static long inRange(Invocation in, int at, String name, long min, long max) {
        in.longArgument(at, Long.MIN_VALUE, Long.MAX_VALUE, "ERR bad " + name);
        return in.longArgument(at, min, max, "ERR " + name + " must be in the range [" + min + ", " + max + "]");
    }

    /// Parses BF.INSERT, whose keywords are recognized by as few letters as tell them apart.
    static FilterOptions ofInsert(Invocation in) {
        FilterOptions options = new FilterOptions(in);
        options.yieldsToDirective = true;
        int at = 2;
        while (at < in.count() && letter(in, at, 0) != 'i') {
            at = options.parseInsertOption(at);
        }
        options.firstItem = options.argumentAfter(at);
        return options;
    }

    /// Returns the index of the next option.
    private int parseInsertOption(int at) {
        char first = letter(in, at, 0);
        if (first == 'n') {
            boolean isNoCreate = letter(in, at, 2) == 'c';
            mayCreate &= !isNoCreate;
            isNonScaling |= !isNoCreate;
            return at + 1;
        }
        if (first == 'c') {
            capacity = in.longArgument(argumentAfter(at), 1, MAX_BLOOM_CAPACITY, "Bad capacity");
        } else if (first == 'e' && letter(in, at, 1) == 'r') {
            parseErrorRate(argumentAfter(at), "Bad error rate", "Bad error rate");
        } else if (first == 'e') {
            expansion = in.longArgument(argumentAfter(at), 0, MAX_BLOOM_EXPANSION, "Bad expansion");
        } else {
            throw new ErrorReply("Unknown argument received");
        }
        return at + 2;
    }

    private int argumentAfter(int at) {
        if (at + 1 >= in.count()) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        return at + 1;
    }

    /// A letter of an argument in lower case; 0 beyond its end.
    private static char letter(Invocation in, int at, int position) {
        Request request = in.request();
        return position < request.length(at)
                ? Character.toLowerCase((char) (request.buffer()[request.offset(at) + position] & 0xFF))
                : 0;
    }

    private void parseErrorRate(int at, String malformed, String outOfRange) {
        double rate = in.doubleArgument(at, malformed);
        if (rate <= 0 || rate >= 1) {
            throw new ErrorReply(outOfRange);
        }
        errorRate = rate;
    }

    boolean mayCreate() {
        return mayCreate;
    }

    int firstItem() {
        return firstItem;
    }

    /// Returns the header of the new filter. Only this reads the defaults, so they do not matter if the key exists.
    FilterHeader header() {
        double rate = errorRate != null ? capped(errorRate) : FilterDefaults.get(in, Directives.BLOOM_ERROR_RATE);
        long items = capacity != null ? capacity : FilterDefaults.get(in, Directives.BLOOM_CAPACITY);
        long factor = expansion != null ? expansion : FilterDefaults.get(in, Directives.BLOOM_EXPANSION);
        boolean scales = !isNonScaling
                && factor != 0
                && !(yieldsToDirective && FilterDefaults.get(in, Directives.BLOOM_EXPANSION) == 0);
        // The error rates of all sub-filters add up to the requested one.
        Shape shape = Shape.of(items, scales ? rate / 2 : rate)
                .orElseThrow(() -> new ErrorReply("ERR could not create filter"));
        return new FilterHeader(scales, factor, List.of(new FilterHeader.SubFilter(shape, 0)));
    }

    private double capped(double rate) {
        if (rate > MAX_BLOOM_ERROR_RATE
                && !in.client()
                        .foreignSource()
                        .map(SourceDefaults::capsErrorRate)
                        .orElse(true)) {
            throw new ErrorReply("ERR it creates a Bloom filter with an error rate above " + MAX_BLOOM_ERROR_RATE
                    + ", which RedisBloom 8 lowers and the source does not");
        }
        return Math.min(rate, MAX_BLOOM_ERROR_RATE);
    }
}
