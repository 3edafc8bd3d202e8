package io.redisreplicaset.datanode.type.bloom;

import static io.redisreplicaset.datanode.config.Directives.BLOOM_CAPACITY;
import static io.redisreplicaset.datanode.config.Directives.BLOOM_ERROR_RATE;
import static io.redisreplicaset.datanode.config.Directives.BLOOM_EXPANSION;
import static io.redisreplicaset.datanode.config.Directives.MAX_BLOOM_CAPACITY;
import static io.redisreplicaset.datanode.config.Directives.MAX_BLOOM_EXPANSION;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.FloatText;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The options of a command that may create a filter. They are parsed as loosely as in Redis, because an import must
/// give each command the meaning that it had there.
final class FilterOptions {
    private static final int MAX_RESERVE_ARGUMENTS = 7;

    private final Request request;
    private @Nullable Double errorRate;
    private @Nullable Long capacity;
    private @Nullable Long expansion;
    private boolean isNonScaling;

    /// Whether `bf-expansion-factor 0` overrides an explicit expansion.
    private boolean yieldsToDirective;

    private boolean mayCreate = true;
    private int firstItem = 2;

    private FilterOptions(Request request) {
        this.request = request;
    }

    /// For BF.ADD and BF.MADD, which have none.
    static FilterOptions none(Request request) {
        return new FilterOptions(request);
    }

    // ---- BF.RESERVE, whose keywords count wherever they are, even as the key

    static FilterOptions ofReserve(Request request, FilterDefaults defaults) {
        if (request.count() > MAX_RESERVE_ARGUMENTS) {
            throw ErrorReply.wrongArity("bf.reserve");
        }
        FilterOptions options = new FilterOptions(request);
        options.parseReserve(defaults);
        return options;
    }

    private void parseReserve(FilterDefaults defaults) {
        errorRate = errorRate(2, "ERR bad error rate", "ERR error rate must be in the range (0.000000, 1.000000)");
        capacity = inRange(integer(3, "ERR bad capacity"), 1, MAX_BLOOM_CAPACITY, "capacity");
        isNonScaling = indexOf("nonscaling") >= 0;
        int at = indexOf("expansion") + 1;
        if (at == request.count()) {
            throw new ErrorReply("ERR no expansion");
        }
        if (at > 0) {
            long factor = integer(at, "ERR bad expansion");
            if (factor != 0 && (isNonScaling || defaults.forbidsScaling())) {
                throw new ErrorReply("Nonscaling filters cannot expand");
            }
            expansion = inRange(factor, 0, MAX_BLOOM_EXPANSION, "expansion");
        }
    }

    private int indexOf(String keyword) {
        return IntStream.range(1, request.count())
                .filter(i -> request.is(i, keyword))
                .findFirst()
                .orElse(-1);
    }

    private static long inRange(long value, long min, long max, String name) {
        if (value < min || value > max) {
            throw new ErrorReply("ERR " + name + " must be in the range [" + min + ", " + max + "]");
        }
        return value;
    }

    // ---- BF.INSERT, whose keywords are recognized by as few letters as distinguish them

    static FilterOptions ofInsert(Request request) {
        FilterOptions options = new FilterOptions(request);
        options.yieldsToDirective = true;
        int at = 2;
        while (at < request.count() && options.letter(at, 0) != 'i') {
            at = options.parseInsertOption(at);
        }
        options.firstItem = options.argumentAfter(at);
        return options;
    }

    /// Returns the index of the next option.
    private int parseInsertOption(int at) {
        char first = letter(at, 0);
        if (first == 'n') {
            boolean isNoCreate = letter(at, 2) == 'c';
            mayCreate &= !isNoCreate;
            isNonScaling |= !isNoCreate;
            return at + 1;
        }
        if (first == 'c') {
            capacity = integer(argumentAfter(at), 1, MAX_BLOOM_CAPACITY, "Bad capacity");
        } else if (first == 'e' && letter(at, 1) == 'r') {
            errorRate = errorRate(argumentAfter(at), "Bad error rate", "Bad error rate");
        } else if (first == 'e') {
            expansion = integer(argumentAfter(at), 0, MAX_BLOOM_EXPANSION, "Bad expansion");
        } else {
            throw new ErrorReply("Unknown argument received");
        }
        return at + 2;
    }

    private int argumentAfter(int at) {
        if (at + 1 >= request.count()) {
            throw ErrorReply.wrongArity("bf.insert");
        }
        return at + 1;
    }

    /// A letter of an argument in lower case; 0 beyond its end.
    private char letter(int at, int position) {
        return position < request.length(at)
                ? Character.toLowerCase((char) (request.buffer()[request.offset(at) + position] & 0xFF))
                : 0;
    }

    // ---- Numbers

    private long integer(int at, String error) {
        return integer(at, Long.MIN_VALUE, Long.MAX_VALUE, error);
    }

    private long integer(int at, long min, long max, String error) {
        if (!request.isLong(at) || request.asLong(at) < min || request.asLong(at) > max) {
            throw new ErrorReply(error);
        }
        return request.asLong(at);
    }

    private double errorRate(int at, String malformed, String outOfRange) {
        double rate = FloatText.parse(request.buffer(), request.offset(at), request.length(at));
        if (!(rate > 0 && rate < 1)) {
            throw new ErrorReply(Double.isNaN(rate) ? malformed : outOfRange);
        }
        return rate;
    }

    // ---- The result

    boolean mayCreate() {
        return mayCreate;
    }

    int firstItem() {
        return firstItem;
    }

    /// Returns the header of the new filter. Only this reads the defaults, so they do not matter if the key exists.
    FilterHeader header(FilterDefaults defaults) {
        double rate = errorRate != null ? defaults.capped(errorRate) : defaults.get(BLOOM_ERROR_RATE);
        long items = capacity != null ? capacity : defaults.get(BLOOM_CAPACITY);
        long factor = expansion != null ? expansion : defaults.get(BLOOM_EXPANSION);
        boolean scales = !isNonScaling && factor != 0 && !(yieldsToDirective && defaults.get(BLOOM_EXPANSION) == 0);
        // The error rates of all sub-filters add up to the requested one.
        Shape shape = Shape.of(items, scales ? rate / 2 : rate)
                .orElseThrow(() -> new ErrorReply("ERR could not create filter"));
        return new FilterHeader(scales, factor, List.of(new FilterHeader.SubFilter(shape, 0)));
    }
}
