package io.redisreplicaset.operator.api;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The parts of a date with a time of day, as one of the known layouts splits them. Incomplete layouts are known too,
/// so that the error can name what is missing.
final class WrittenTime {
    private static final String WEEKDAY = "(?:(?<weekday>[a-z]{3}|tues|thurs?|[a-z]{3,6}day)\\.? )?";
    private static final String DAY = "(?<day>\\d{1,2})(?:st|nd|rd|th|\\.)?";
    private static final String MONTH = "(?<month>[a-z]{3,9})\\.?";
    private static final String YEAR = "(?<year>\\d{4}|\\d{2})";
    private static final String AT = "(?:[t_ ]|(?<=\\d{4}):| at | @ | - )";
    private static final String ZONE = "(?<zone>.*?)";

    /// The AM of the zones America/… and AMT is no half of the day.
    private static final String CLOCK = "(?<hour>\\d{2}|\\d(?=:| ?[ap]))"
            + "(?::?(?<minute>\\d{2})(?::?(?<second>\\d{2})(?:[.,](?<fraction>\\d+))?)?|(?= ?[ap]\\.?m\\b))"
            + "(?: ?(?<half>[ap])\\.?m(?!erica/|t\\b)\\.?)?";

    private static final List<String> DAYS_OF_YEAR = List.of(DAY + "(?:[-/ ]| of )" + MONTH, MONTH + "[-/ ]" + DAY);

    private static final List<String> DATES = List.of(
            "(?<year>\\d{4})[-/]?(?<month>\\d{2})[-/]?(?<day>\\d{2})",
            "(?<year>\\d{4})[-/. ](?<month>\\d{1,2}|[a-z]{3,9})[-/. ](?<day>\\d{1,2})",
            "(?<left>\\d{1,2})[-/.](?<right>\\d{1,2})[-/.]" + YEAR,
            DAYS_OF_YEAR.getFirst() + "[-/ ]" + YEAR,
            DAYS_OF_YEAR.getLast() + "[-/ ]" + YEAR);

    /// The first match counts: the year at the end, as `date` prints it; the usual order; the year before the zone, as
    /// in git; the time before the date; a date alone; no year, as in syslog; a time alone.
    private static final List<Pattern> LAYOUTS = Stream.of(
                    layouts(DAYS_OF_YEAR, WEEKDAY, " (?!\\d{4} \\d)" + CLOCK + ZONE + " (?<year>\\d{4})"),
                    layouts(DATES, WEEKDAY, AT + CLOCK + ZONE),
                    layouts(DAYS_OF_YEAR, WEEKDAY, " (?=\\d+:)" + CLOCK + " (?<year>\\d{4})" + ZONE),
                    layouts(DATES, "(?=\\d+:|\\d+ ?[ap]\\.?m\\b)" + CLOCK + " ?+(?<zone>\\S+?) (?:on )?" + WEEKDAY, ""),
                    layouts(DATES, WEEKDAY, "(?: ?[a-z/_]+)?"),
                    layouts(DAYS_OF_YEAR, WEEKDAY, AT + CLOCK + ZONE),
                    Stream.of("(?=\\d+:)" + CLOCK + ZONE))
            .flatMap(layouts -> layouts)
            .map(layout -> Pattern.compile(layout, Pattern.CASE_INSENSITIVE))
            .toList();

    private static final int MONTHS = 12;
    private static final int HALF_DAY_HOURS = 12;
    private static final int YEAR_DIGITS = 4;
    private static final int NANO_DIGITS = 9;

    private final Matcher parts;

    private WrittenTime(Matcher parts) {
        this.parts = parts;
    }

    private static Stream<String> layouts(List<String> dates, String before, String after) {
        return dates.stream().map(date -> before + date + after);
    }

    /// @param text has single ASCII spaces, and no comma before a space
    static WrittenTime of(String text) throws TimeException {
        return LAYOUTS.stream()
                .map(layout -> layout.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .map(WrittenTime::new)
                .orElseThrow(() -> TimeException.incomplete(
                        text.matches("\\d{12}|\\d{14}") ? "has no zone" : "is in no known format"));
    }

    /// Returns the text of the zone, which is empty if there is none.
    String zone() {
        return part("zone").orElse("").strip();
    }

    LocalDateTime local() throws TimeException {
        try {
            return date().atTime(time());
        } catch (DateTimeException impossible) {
            throw new TimeException("a time that exists", "does not: " + impossible.getMessage());
        }
    }

    /// A weekday in another language than English is not checked.
    void checkWeekday(LocalDate date) throws TimeException {
        Optional<DayOfWeek> written = part("weekday").flatMap(word -> named(DayOfWeek.values(), word));
        if (written.isPresent() && written.get() != date.getDayOfWeek()) {
            throw new TimeException(
                    "a weekday that fits the date",
                    "names a " + english(written.get()) + ", but " + date + " is a " + english(date.getDayOfWeek()));
        }
    }

    private LocalDate date() throws TimeException {
        boolean hasDay = part("day").or(() -> part("left")).isPresent();
        String year = part("year").orElseThrow(() -> TimeException.incomplete(hasDay ? "has no year" : "has no date"));
        if (year.length() < YEAR_DIGITS) {
            throw new TimeException("a year of four digits", "has a two-digit year");
        }
        if (part("left").isEmpty()) {
            return LocalDate.of(number("year"), month(), number("day"));
        }
        int left = number("left");
        int right = number("right");
        LocalDate date = LocalDate.of(number("year"), Math.min(left, right), Math.max(left, right));
        if (left != right && date.getDayOfMonth() <= MONTHS) {
            throw new TimeException(
                    "a date that starts with the year or names the month",
                    "may be on " + date + " or on "
                            + LocalDate.of(date.getYear(), date.getDayOfMonth(), date.getMonthValue()));
        }
        return date;
    }

    private Month month() throws TimeException {
        String month = parts.group("month");
        return Character.isDigit(month.charAt(0))
                ? Month.of(number("month"))
                : named(Month.values(), month)
                        .orElseThrow(() -> new TimeException("a month in English or as a number", "has " + month));
    }

    private LocalTime time() throws TimeException {
        if (part("hour").isEmpty()) {
            throw TimeException.incomplete("has no time of day");
        }
        int hour = number("hour");
        Optional<String> half = part("half");
        if (half.isPresent()) {
            if (hour < 1 || hour > HALF_DAY_HOURS) {
                throw new TimeException("an hour from 1 to 12 before AM or PM", "has " + hour);
            }
            hour = hour % HALF_DAY_HOURS + (half.get().equalsIgnoreCase("p") ? HALF_DAY_HOURS : 0);
        }
        return LocalTime.of(
                hour, number("minute"), number("second"), nanos(part("fraction").orElse("")));
    }

    /// Converts the digits after the decimal point, rounding down.
    static int nanos(String fraction) {
        return Integer.parseInt((fraction + "0".repeat(NANO_DIGITS)).substring(0, NANO_DIGITS));
    }

    private Optional<String> part(String name) {
        return parts.namedGroups().containsKey(name) ? Optional.ofNullable(parts.group(name)) : Optional.empty();
    }

    private int number(String name) {
        return part(name).map(Integer::parseInt).orElse(0);
    }

    private static <T extends Enum<T>> Optional<T> named(T[] values, String prefix) {
        return Stream.of(values)
                .filter(value -> value.name().startsWith(prefix.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    private static String english(DayOfWeek day) {
        return day.getDisplayName(TextStyle.FULL, Locale.US);
    }
}
