package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.text.FloatText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Parses a possibly empty list of percentiles, such as `50 99 99.9`.
public record Percentiles() implements ValueType.ManyWords<List<Double>> {
    static final List<Double> DEFAULT = List.of(50.0, 99.0, 99.9);

    @Override
    public List<Double> parse(List<String> words) throws ConfigException {
        List<Double> percents = new ArrayList<>();
        for (String word : new ValueType.Words().parse(words)) {
            double percent = FloatText.parse(word.getBytes(StandardCharsets.UTF_8));
            if (Double.isNaN(percent)) {
                throw new ConfigException("Invalid latency-tracking-info-percentiles parameters");
            }
            if (percent < 0 || percent > 100) {
                throw new ConfigException(
                        "latency-tracking-info-percentiles parameters should sit between [0.0,100.0]");
            }
            percents.add(percent);
        }
        return List.copyOf(percents);
    }

    @Override
    public String render(List<Double> value) {
        return value.stream().map(Percentiles::text).collect(Collectors.joining(" "));
    }

    /// Formats a percentile without trailing zeros.
    public static String text(double percent) {
        return BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString();
    }
}
