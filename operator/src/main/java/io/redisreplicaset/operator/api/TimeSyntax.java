package io.redisreplicaset.operator.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses a time as people, logs and tools write it. It must have a zone: the reader's own would differ between a
/// laptop and a pod, and restore the wrong hour.
public final class TimeSyntax {
    public static final String EXPECTED = "a time with a zone, such as 2026-12-29T10:41:07Z, 2026-12-29 11:41:07 +01:00"
            + " or 2026-12-29 11:41 Europe/Berlin";

    static final int MAX_CHARS = 80;

    /// What the API server checks. It admits all that [#tryParse] does.
    static final String HAS_ZONE_REGEX =
            "(?i)^ *@[0-9]|[t_ ][0-9]{1,2}:?[0-9]{2}(:?[0-9]{2}([.,][0-9]+)?)? *([ap]m )?(z|utc|gmt|[+-][0-9]|[a-z]+/)";

    private static final String CLOCK =
            "(?<hour>\\d{2}|\\d(?=:)):?(?<minute>\\d{2})(?::?(?<second>\\d{2})(?:[.,](?<fraction>\\d{1,9}))?)?(?: ?(?<half>[ap]m))?";

    /// An abbreviation such as CST names several zones, so it may only follow an offset, as Go prints it.
    private static final String ZONE = " ?(?:(?<utc>z|utc|gmt)|(?:utc|gmt)?(?<offset>[+-]\\d{1,2}(?::?\\d{2})?)"
            + "|(?<region>[a-z]+/[-+\\w/]+))(?:\\[[-+\\w/]+]|(?<=\\d) [a-z]{3,5})?";

    private static final String WEEKDAY = "(?:[a-z]{3},? )?";

    /// ISO 8601 and RFC 3339; RFC 2822, as `kubectl describe` prints; the output of `date`.
    private static final List<Pattern> FORMS = Stream.of(
                    "(?<year>\\d{4})[-/]?(?<month>\\d{2})[-/]?(?<day>\\d{2})[t_ ]" + CLOCK + ZONE,
                    WEEKDAY + "(?<day>\\d{1,2}) (?<month>[a-z]{3}) (?<year>\\d{4}) " + CLOCK + ZONE,
                    WEEKDAY + "(?<month>[a-z]{3}) (?<day>\\d{1,2}) " + CLOCK + ZONE + " (?<year>\\d{4})")
            .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE))
            .toList();

    private static final Pattern UNIX_SECONDS = Pattern.compile("@(\\d{1,11})(?:\\.(\\d{1,9}))?");
    private static final int NANO_DIGITS = 9;

    private TimeSyntax() {}

    /// Returns empty if the text is no time, has no zone, or is a local time that its zone has twice or never.
    public static Optional<Instant> tryParse(String text) {
        String tidy = text.strip().replaceAll(" +", " ");
        Matcher unix = UNIX_SECONDS.matcher(tidy);
        if (unix.matches()) {
            return Optional.of(Instant.ofEpochSecond(Long.parseLong(unix.group(1)), nanos(unix.group(2))));
        }
        try {
            return FORMS.stream()
                    .map(form -> form.matcher(tidy))
                    .filter(Matcher::matches)
                    .findFirst()
                    .flatMap(TimeSyntax::instant);
        } catch (DateTimeException impossible) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> instant(Matcher parts) {
        LocalDateTime local = LocalDateTime.of(
                Integer.parseInt(parts.group("year")),
                month(parts.group("month")),
                Integer.parseInt(parts.group("day")),
                hour(parts),
                Integer.parseInt(parts.group("minute")),
                Integer.parseInt(Objects.requireNonNullElse(parts.group("second"), "0")),
                nanos(parts.group("fraction")));
        List<ZoneOffset> offsets = zone(parts).getRules().getValidOffsets(local);
        return offsets.size() == 1 ? Optional.of(local.toInstant(offsets.getFirst())) : Optional.empty();
    }

    private static int hour(Matcher parts) {
        int hour = Integer.parseInt(parts.group("hour"));
        String half = parts.group("half");
        if (half == null) {
            return hour;
        }
        return ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0);
    }

    private static Month month(String text) {
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseGet(() -> Month.of(text.matches("\\d+") ? Integer.parseInt(text) : 0));
    }

    private static ZoneId zone(Matcher parts) {
        String offset = parts.group("offset");
        if (offset != null) {
            return ZoneOffset.of(offset.replaceFirst("^([+-])(\\d)(?=:?\\d\\d$|$)", "$10$2"));
        }
        return parts.group("utc") == null ? ZoneId.of(parts.group("region")) : ZoneOffset.UTC;
    }

    private static int nanos(@Nullable String fraction) {
        return fraction == null ? 0 : Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length()));
    }
}
