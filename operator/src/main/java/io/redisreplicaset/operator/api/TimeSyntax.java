package io.redisreplicaset.operator.api;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a time as people, logs and tools write it. The text must name one instant by itself: the reader's own zone,
/// year or locale would differ between a laptop and a pod, and restore the wrong data.
public final class TimeSyntax {
    /// The API server's message for a text that fails [#HAS_ZONE_REGEX].
    public static final String EXPECTED = "a time with a zone, such as 2026-12-29T10:41:07Z, 2026-12-29 11:41:07"
            + " +01:00 or 2026-12-29 11:41 Europe/Berlin. An abbreviation with several meanings, such as CST or IST,"
            + " is no zone";

    static final int MAX_CHARS = 128;

    /// What the API server checks: that there is a Unix time, an offset, a region or a zone's name. It admits all that
    /// [#parse] does, and leaves other errors, and all text beyond ASCII, to [#problem].
    static final String HAS_ZONE_REGEX = "(?i)@[0-9]|(^|[^0-9.,])[0-9]{10}([0-9]{3}){0,3}([^0-9]|$)"
            + "|([0-9]:[0-9]{2}|[t_ ][0-9]{4}|[ap][.]?m).*[+-][0-9]|[a-z]/[a-z]|[^ -~]"
            + "|([^a-z]|[ap]m)(" + ZoneSyntax.NAMES_REGEX + ")([^a-z]|$)";

    /// Without `@`, only the length tells seconds from milliseconds, microseconds and nanoseconds. Git's raw format
    /// adds an offset, which does not change the instant.
    private static final Pattern UNIX =
            Pattern.compile("(?<whole>@\\d{1,11}|@?\\d{10}(?:\\d{3}){0,3})(?:\\.(?<fraction>\\d+))?(?: [+-]\\d{4})?");

    private static final Pattern DATE_AND_HOUR = Pattern.compile("20\\d\\d(0[1-9]|1[0-2])[0-3]\\d[0-2]\\d");
    private static final int MAX_SECONDS_DIGITS = 11;
    private static final int SECONDS_DIGITS = 10;

    /// Quotes and punctuation at either end, and the label of an HTTP header or of `git log`.
    private static final Pattern MARGINS =
            Pattern.compile("(?i)^(?:[ \"'`\\p{Pi}\\p{Pf}„]|date:)+|[ \"'`\\p{Pi}\\p{Pf}.,;]+$");

    private static final Pattern BRACKETED = Pattern.compile("[(\\[<](.*)[)\\]>]");

    private TimeSyntax() {}

    /// Parses a user's input.
    ///
    /// @param failure makes the exception from a message that names `field` and the cause
    public static <E extends Exception> Instant parse(String field, String text, Function<String, E> failure) throws E {
        try {
            return read(text, true);
        } catch (TimeException unclear) {
            throw failure.apply(unclear.problem(field, text).sentence());
        }
    }

    /// Returns the error of [#parse], if there is one.
    static Optional<Problem> problem(String field, String text) {
        try {
            read(text, true);
            return Optional.empty();
        } catch (TimeException unclear) {
            return Optional.of(unclear.problem(field, text));
        }
    }

    /// Parses a time that a program wrote, or that was accepted earlier. Unlike [#parse], it ignores the weekday, as
    /// the releases did that may have accepted it.
    public static Optional<Instant> tryParse(String text) {
        try {
            return Optional.of(read(text, false));
        } catch (TimeException _) {
            return Optional.empty();
        }
    }

    private static Instant read(String text, boolean checksWeekday) throws TimeException {
        String plain = text.replaceAll("\\p{Cf}", "")
                .replaceAll("[\\p{Z}\\p{javaWhitespace}]+", " ")
                .replaceAll("[\\p{Pd}−]", "-")
                .strip();
        if (plain.length() > MAX_CHARS) {
            throw new TimeException("a time of at most " + MAX_CHARS + " characters", "has " + plain.length());
        }
        String bare = unwrapped(plain).replace(", ", " ");
        Matcher unix = UNIX.matcher(bare);
        if (unix.matches()) {
            return unixTime(unix);
        }
        WrittenTime written = WrittenTime.of(bare);
        LocalDateTime local = written.local();
        if (checksWeekday) {
            written.checkWeekday(local.toLocalDate());
        }
        return local.toInstant(ZoneSyntax.offset(written.zone(), local));
    }

    private static String unwrapped(String text) {
        String inner = MARGINS.matcher(text).replaceAll("");
        Matcher bracketed = BRACKETED.matcher(inner);
        return bracketed.matches() ? unwrapped(bracketed.group(1)) : inner;
    }

    private static Instant unixTime(Matcher parts) throws TimeException {
        if (DATE_AND_HOUR.matcher(parts.group("whole")).matches()) {
            throw new TimeException(
                    "a time with a zone, or Unix seconds after an @", "may be a date with an hour, or Unix seconds");
        }
        String whole = parts.group("whole").replace("@", "");
        int point = whole.length() > MAX_SECONDS_DIGITS ? SECONDS_DIGITS : whole.length();
        String fraction = whole.substring(point)
                + Optional.ofNullable(parts.group("fraction")).orElse("");
        return Instant.ofEpochSecond(Long.parseLong(whole.substring(0, point)), WrittenTime.nanos(fraction));
    }
}
