package io.redisreplicaset.operator.api;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Resolves the zone of a written time: an offset, a region of the tz database, or an abbreviation.
final class ZoneSyntax {
    private static final String UTC_REGEX = "z|utc?|gmt|coordinated universal time|greenwich mean time";

    /// The names of UTC, and the keys of [#ABBREVIATIONS].
    static final String NAMES_REGEX = UTC_REGEX
            + "|[wce]es?t|bst|msk|[wce]at|sast|pkt|hkt|sgt|[jk]st|wib|wita?|awst|(a[ce]|nz|ak|[emn])[sd]t|[aip]dt|hst|brt";

    /// An abbreviation's offset, and a region whose people use it.
    record Meaning(ZoneOffset offset, ZoneId region) {}

    /// The abbreviations to which `date` and Java give only one offset.
    static final Map<String, Meaning> ABBREVIATIONS = Map.ofEntries(
            meaning("WET", "+00", "Europe/Lisbon"),
            meaning("WEST", "+01", "Europe/Lisbon"),
            meaning("BST", "+01", "Europe/London"),
            meaning("CET", "+01", "Europe/Berlin"),
            meaning("CEST", "+02", "Europe/Berlin"),
            meaning("EET", "+02", "Europe/Athens"),
            meaning("EEST", "+03", "Europe/Athens"),
            meaning("MSK", "+03", "Europe/Moscow"),
            meaning("WAT", "+01", "Africa/Lagos"),
            meaning("CAT", "+02", "Africa/Maputo"),
            meaning("SAST", "+02", "Africa/Johannesburg"),
            meaning("EAT", "+03", "Africa/Nairobi"),
            meaning("IDT", "+03", "Asia/Jerusalem"),
            meaning("PKT", "+05", "Asia/Karachi"),
            meaning("WIB", "+07", "Asia/Jakarta"),
            meaning("WITA", "+08", "Asia/Makassar"),
            meaning("WIT", "+09", "Asia/Jayapura"),
            meaning("HKT", "+08", "Asia/Hong_Kong"),
            meaning("SGT", "+08", "Asia/Singapore"),
            meaning("JST", "+09", "Asia/Tokyo"),
            meaning("KST", "+09", "Asia/Seoul"),
            meaning("AWST", "+08", "Australia/Perth"),
            meaning("ACST", "+09:30", "Australia/Adelaide"),
            meaning("ACDT", "+10:30", "Australia/Adelaide"),
            meaning("AEST", "+10", "Australia/Sydney"),
            meaning("AEDT", "+11", "Australia/Sydney"),
            meaning("NZST", "+12", "Pacific/Auckland"),
            meaning("NZDT", "+13", "Pacific/Auckland"),
            meaning("HST", "-10", "Pacific/Honolulu"),
            meaning("AKST", "-09", "America/Anchorage"),
            meaning("AKDT", "-08", "America/Anchorage"),
            meaning("PDT", "-07", "America/Los_Angeles"),
            meaning("MST", "-07", "America/Denver"),
            meaning("MDT", "-06", "America/Denver"),
            meaning("EST", "-05", "America/New_York"),
            meaning("EDT", "-04", "America/New_York"),
            meaning("ADT", "-03", "America/Halifax"),
            meaning("NST", "-03:30", "America/St_Johns"),
            meaning("NDT", "-02:30", "America/St_Johns"),
            meaning("BRT", "-03", "America/Sao_Paulo"));

    /// The abbreviations that are printed in regions of different offsets.
    private static final Map<String, String> AMBIGUOUS = Map.of(
            "AST", "America/Halifax or Asia/Riyadh",
            "CDT", "America/Chicago or America/Havana",
            "CST", "America/Chicago, America/Havana or Asia/Shanghai",
            "IST", "Asia/Kolkata, Asia/Jerusalem or Europe/Dublin",
            "PST", "America/Los_Angeles or Asia/Manila");

    private static final String WANTED = "a time with a zone as an offset or a region, such as +01:00 or Europe/Berlin";

    /// A second name of the zone, which Java and JavaScript put in brackets. The first one counts.
    private static final String REMARK = " ?\\[.*]| ?\\(.*\\)";

    /// Go appends an abbreviation or the offset again, and then its monotonic clock.
    private static final Pattern OFFSET = Pattern.compile(
            "(?:[a-z]{3,5} (?=\\())?\\(?(?:utc|gmt)? ?(?<sign>[+-])(?<hours>\\d{1,2}?)(?::?(?<minutes>\\d{2}))?\\)?"
                    + "(?:" + REMARK
                    + "| [a-z]{3,5}| [a-z]+/[-+\\w/]+| \\k<sign>\\k<hours>\\k<minutes>?)?(?: m=[+-][\\d.]+)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern NAME = Pattern.compile(
            "[(\\[]?(?<name>" + UTC_REGEX + "|[a-z]+(?:/[-+\\w/]+)?)[)\\]]?(?:" + REMARK + "|(?<=\\d) [a-z]{3,5})?",
            Pattern.CASE_INSENSITIVE);

    private ZoneSyntax() {}

    private static Map.Entry<String, Meaning> meaning(String abbreviation, String offset, String region) {
        return Map.entry(abbreviation, new Meaning(ZoneOffset.of(offset), ZoneId.of(region)));
    }

    /// Returns the one offset that the zone has at a local time.
    static ZoneOffset offset(String zone, LocalDateTime local) throws TimeException {
        if (zone.isEmpty()) {
            throw TimeException.incomplete("has no zone");
        }
        Matcher offset = OFFSET.matcher(zone);
        if (offset.matches()) {
            return ofDigits(offset);
        }
        Matcher named = NAME.matcher(zone);
        if (!named.matches()) {
            throw unknown(zone);
        }
        String name = named.group("name");
        if (name.toLowerCase(Locale.ROOT).matches(UTC_REGEX)) {
            return ZoneOffset.UTC;
        }
        return name.contains("/") ? ofRegion(name, local) : ofAbbreviation(name.toUpperCase(Locale.ROOT), local);
    }

    private static ZoneOffset ofDigits(Matcher parts) throws TimeException {
        int sign = parts.group("sign").equals("-") ? -1 : 1;
        String minutes = parts.group("minutes");
        try {
            return ZoneOffset.ofHoursMinutes(
                    sign * Integer.parseInt(parts.group("hours")),
                    minutes == null ? 0 : sign * Integer.parseInt(minutes));
        } catch (DateTimeException _) {
            throw new TimeException("an offset from -18:00 to +18:00", "has " + parts.group());
        }
    }

    private static ZoneOffset ofRegion(String name, LocalDateTime local) throws TimeException {
        ZoneId region = ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of)
                .orElseThrow(() -> unknown(name));
        List<ZoneOffset> offsets = region.getRules().getValidOffsets(local);
        return switch (offsets.size()) {
            case 0 ->
                throw new TimeException(
                        "a time that exists", "never occurs in " + region + ", because the clocks go forward");
            case 1 -> offsets.getFirst();
            default ->
                throw new TimeException(
                        "a time with an offset",
                        "occurs twice in " + region + ": at " + text(offsets.getFirst()) + " and then at "
                                + text(offsets.getLast()));
        };
    }

    /// Refuses an abbreviation out of its season: in July, people write CET for +02:00, and `date` in Algiers prints it
    /// for +01:00.
    private static ZoneOffset ofAbbreviation(String name, LocalDateTime local) throws TimeException {
        Meaning meaning = ABBREVIATIONS.get(name);
        if (meaning == null) {
            throw AMBIGUOUS.containsKey(name)
                    ? new TimeException(WANTED, "is ambiguous: " + name + " may be the time of " + AMBIGUOUS.get(name))
                    : unknown(name);
        }
        List<ZoneOffset> inRegion = meaning.region.getRules().getValidOffsets(local);
        if (inRegion.isEmpty()) {
            return ofRegion(meaning.region.getId(), local);
        }
        if (!inRegion.contains(meaning.offset)) {
            throw new TimeException(
                    WANTED,
                    "is ambiguous: " + name + " is " + text(meaning.offset) + ", but " + meaning.region + " is at "
                            + text(inRegion.getFirst()) + " on that day");
        }
        return meaning.offset;
    }

    private static String text(ZoneOffset offset) {
        return offset.equals(ZoneOffset.UTC) ? "+00:00" : offset.getId();
    }

    private static TimeException unknown(String zone) {
        return new TimeException(WANTED, "has the unknown zone '" + zone + "'");
    }
}
