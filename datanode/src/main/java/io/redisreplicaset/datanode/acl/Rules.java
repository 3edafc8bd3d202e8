package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A user's ACL flags, passwords and selectors. Changes are made to a copy, which replaces the original atomically.
public final class Rules {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    private final KnownCommands known;
    private final boolean allChannelsByDefault;
    private boolean isOn;
    private boolean needsNoPassword;

    /// The `skip-sanitize-payload` flag. It has no effect: RESTORE always validates its payload.
    private boolean skipsPayloadChecks;

    /// The SHA-256 hash of each password, in hex.
    private final Set<String> passwords = new LinkedHashSet<>();

    /// The user's ACL selectors. The first is the root selector, which holds the rules outside parentheses.
    private final List<Selector> selectors = new ArrayList<>();

    /// Creates rules that allow nothing.
    ///
    /// @param allChannelsByDefault whether all channels are allowed initially (`acl-pubsub-default`)
    Rules(KnownCommands known, boolean allChannelsByDefault) {
        this.known = known;
        this.allChannelsByDefault = allChannelsByDefault;
        selectors.add(new Selector(known, allChannelsByDefault));
    }

    Rules(Rules other, boolean allChannelsByDefault) {
        known = other.known;
        this.allChannelsByDefault = allChannelsByDefault;
        isOn = other.isOn;
        needsNoPassword = other.needsNoPassword;
        skipsPayloadChecks = other.skipsPayloadChecks;
        passwords.addAll(other.passwords);
        other.selectors.forEach(selector -> selectors.add(new Selector(selector)));
    }

    /// Creates rules that allow everything and need no password.
    static Rules unrestricted(KnownCommands known) {
        Rules rules = new Rules(known, true);
        rules.isOn = true;
        rules.needsNoPassword = true;
        try {
            rules.root().apply("+@all");
            rules.root().apply("~*");
        } catch (RuleException impossible) {
            throw new IllegalStateException("invalid built-in ACL rule", impossible);
        }
        return rules;
    }

    private Selector root() {
        return selectors.getFirst();
    }

    // ---- Applying ACL SETUSER rules

    /// Joins a selector that is split over several arguments, such as `(~a`, `+get)`.
    ///
    /// @throws RuleException if a parenthesis is not closed
    static List<String> joined(List<String> words) throws RuleException {
        List<String> rules = new ArrayList<>();
        StringBuilder open = null;
        String beginning = "";
        for (String word : words) {
            if (word.startsWith("(") && !word.endsWith(")")) {
                open = new StringBuilder(word);
                beginning = word;
            } else if (open == null) {
                rules.add(word);
            } else {
                open.append(' ').append(word);
                if (word.endsWith(")")) {
                    rules.add(open.toString());
                    open = null;
                }
            }
        }
        if (open != null) {
            throw new RuleException(
                    "Unmatched parenthesis in acl selector starting at '" + RuleText.forDisplay(beginning) + "'.");
        }
        return rules;
    }

    void apply(String rule) throws RuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "" -> {}
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "skip-sanitize-payload" -> skipsPayloadChecks = true;
            case "sanitize-payload" -> skipsPayloadChecks = false;
            case "nopass" -> clearPasswords(true);
            case "resetpass" -> clearPasswords(false);
            case "clearselectors" -> selectors.subList(1, selectors.size()).clear();
            case "reset" -> reset();
            default -> applyPrefixed(rule);
        }
    }

    private void clearPasswords(boolean isNopass) {
        passwords.clear();
        needsNoPassword = isNopass;
    }

    private void reset() {
        clearPasswords(false);
        isOn = false;
        skipsPayloadChecks = false;
        selectors.clear();
        selectors.add(new Selector(known, allChannelsByDefault));
    }

    private void applyPrefixed(String rule) throws RuleException {
        String rest = rule.substring(1);
        switch (rule.charAt(0)) {
            case '>' -> addPassword(hash(RuleText.bytes(rest)));
            case '#' -> addPassword(checkedHash(rest));
            case '<' -> removePassword(hash(RuleText.bytes(rest)));
            case '!' -> removePassword(checkedHash(rest));
            case '(' -> {
                if (!rest.endsWith(")")) {
                    throw RuleException.syntax();
                }
                selectors.add(Selector.of(known, rest.substring(0, rest.length() - 1), allChannelsByDefault));
            }
            default -> root().apply(rule);
        }
    }

    private void addPassword(String hash) {
        passwords.add(hash);
        needsNoPassword = false;
    }

    private void removePassword(String hash) throws RuleException {
        if (!passwords.remove(hash)) {
            throw new RuleException("The password you are trying to remove from the user does not exist");
        }
    }

    private static String checkedHash(String given) throws RuleException {
        if (!HASH.matcher(given).matches()) {
            throw new RuleException("The password hash must be exactly 64 characters and contain only lowercase"
                    + " hexadecimal characters");
        }
        return given;
    }

    private static String hash(byte[] password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("SHA-256 is not available", missing);
        }
    }

    // ---- Checking passwords and permissions

    public boolean isOn() {
        return isOn;
    }

    /// The `nopass` flag: any password is accepted.
    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    /// Whether the user may authenticate with this password. The comparison takes constant time.
    boolean acceptsPassword(byte[] password) {
        if (!isOn || needsNoPassword) {
            return isOn;
        }
        byte[] given = RuleText.bytes(hash(password));
        boolean isRight = false;
        for (String each : passwords) {
            isRight |= MessageDigest.isEqual(given, RuleText.bytes(each));
        }
        return isRight;
    }

    boolean allowsAll() {
        return selectors.stream().anyMatch(Selector::allowsAll);
    }

    /// Returns null if any selector allows the request, otherwise the most specific denial.
    @Nullable
    Denial denial(String name, Request request, List<NamedKey> keys) {
        KnownCommand command = command(name);
        Denial closest = null;
        for (Selector selector : selectors) {
            Denial denial = selector.denial(command, request, keys);
            if (denial == null) {
                return null;
            }
            closest = closest == null || denial.isMoreSpecificThan(closest) ? denial : closest;
        }
        return closest;
    }

    /// Whether the user has an ACL selector that allows this request and also allows reading all keys.
    boolean readsEveryKey(String name, Request request, List<NamedKey> keys) {
        KnownCommand command = command(name);
        return selectors.stream()
                .anyMatch(selector -> selector.readsEveryKey() && selector.denial(command, request, keys) == null);
    }

    private KnownCommand command(String name) {
        KnownCommand command = known.named(name);
        return command == null ? known.futureCommands() : command;
    }

    /// Whether these ACL rules allow every Pub/Sub channel pattern that the user's previous rules (`before`) allowed.
    public boolean keepsChannelsOf(Rules before) {
        if (selectors.stream().anyMatch(Selector::allowsAllChannels)) {
            return true;
        }
        Set<String> kept = new HashSet<>();
        selectors.forEach(selector -> kept.addAll(selector.channels()));
        return before.selectors.stream().allMatch(old -> !old.allowsAllChannels() && kept.containsAll(old.channels()));
    }

    /// Returns whether any of the user's selectors allows the channel.
    ///
    /// @param isPattern whether `name` is a PSUBSCRIBE pattern
    public boolean allowsChannel(byte[] name, boolean isPattern) {
        return selectors.stream().anyMatch(selector -> selector.allowsChannel(name, isPattern));
    }

    // ---- Reporting the user's rules and their heap use

    long heapBytes() {
        return RuleCost.of(passwords)
                + selectors.stream().mapToLong(Selector::heapBytes).sum();
    }

    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        flags.add(isOn ? "on" : "off");
        if (needsNoPassword) {
            flags.add("nopass");
        }
        flags.add(skipsPayloadChecks ? "skip-sanitize-payload" : "sanitize-payload");
        return flags;
    }

    /// The SHA-256 hash of each password.
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    public List<Selector> selectors() {
        return List.copyOf(selectors);
    }

    /// Formats the ACL rules that would recreate this user from scratch.
    public String text() {
        StringBuilder text = new StringBuilder(String.join(" ", flags()));
        passwords.forEach(hash -> text.append(" #").append(hash));
        text.append(' ').append(root().rules());
        selectors.stream()
                .skip(1)
                .forEach(selector -> text.append(" (").append(selector.rules()).append(')'));
        return text.toString();
    }

    /// Identifies the flags, passwords and permissions. Unlike [#text], it is the same for `+get +set` and
    /// `+set +get`. It contains command numbers, so it is comparable only within one process.
    public String fingerprint() {
        List<String> permissions =
                selectors.stream().map(Selector::fingerprint).sorted().toList();
        return flags() + " " + new TreeSet<>(passwords) + " " + permissions;
    }
}
