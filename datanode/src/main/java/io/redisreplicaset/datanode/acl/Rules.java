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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// All that is said of a user. A change is made to a copy, which is put in force as a whole.
public final class Rules {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /// Whether RESTORE checks what this user brings. Here it always does; rules may say it all the same.
    private enum PayloadChecks {
        UNSAID(""),
        SKIPPED("skip-sanitize-payload"),
        WANTED("sanitize-payload");

        private final String word;

        PayloadChecks(String word) {
            this.word = word;
        }
    }

    private final KnownCommands known;
    private final boolean opensChannelsFirst;
    private boolean isOn;
    private boolean needsNoPassword;
    private PayloadChecks payloadChecks = PayloadChecks.UNSAID;

    /// Each as the hexadecimal digits of its SHA-256.
    private final Set<String> passwords = new LinkedHashSet<>();

    /// The first one takes the rules that stand in no parentheses.
    private final List<Selector> selectors = new ArrayList<>();

    /// Nothing is allowed.
    ///
    /// @param opensChannelsFirst but all channels, as `acl-pubsub-default` may want it
    Rules(KnownCommands known, boolean opensChannelsFirst) {
        this.known = known;
        this.opensChannelsFirst = opensChannelsFirst;
        selectors.add(new Selector(known, opensChannelsFirst));
    }

    Rules(Rules other, boolean opensChannelsFirst) {
        known = other.known;
        this.opensChannelsFirst = opensChannelsFirst;
        isOn = other.isOn;
        needsNoPassword = other.needsNoPassword;
        payloadChecks = other.payloadChecks;
        passwords.addAll(other.passwords);
        other.selectors.forEach(selector -> selectors.add(new Selector(selector)));
    }

    /// Everything is allowed, to everybody.
    static Rules ofEverybody(KnownCommands known) {
        Rules rules = new Rules(known, true);
        rules.isOn = true;
        rules.needsNoPassword = true;
        try {
            rules.root().apply("+@all");
            rules.root().apply("~*");
        } catch (RuleException impossible) {
            throw new IllegalStateException("a rule of our own is none", impossible);
        }
        return rules;
    }

    private Selector root() {
        return selectors.getFirst();
    }

    // ------------------------------------------------------------------ rules

    /// Puts the words of a selector together that came as arguments of their own: `(~a`, `+get)`.
    ///
    /// @throws RuleException a parenthesis is not closed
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
                    "Unmatched parenthesis in acl selector starting at '" + RuleText.shown(beginning) + "'.");
        }
        return rules;
    }

    void apply(String rule) throws RuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "" -> {}
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "skip-sanitize-payload" -> payloadChecks = PayloadChecks.SKIPPED;
            case "sanitize-payload" -> payloadChecks = PayloadChecks.WANTED;
            case "nopass" -> forgetPasswords(true);
            case "resetpass" -> forgetPasswords(false);
            case "clearselectors" -> selectors.subList(1, selectors.size()).clear();
            case "reset" -> reset();
            default -> applySigned(rule);
        }
    }

    private void forgetPasswords(boolean opensDoor) {
        passwords.clear();
        needsNoPassword = opensDoor;
    }

    private void reset() {
        forgetPasswords(false);
        isOn = false;
        payloadChecks = PayloadChecks.WANTED;
        selectors.clear();
        selectors.add(new Selector(known, opensChannelsFirst));
    }

    private void applySigned(String rule) throws RuleException {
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
                selectors.add(Selector.of(known, rest.substring(0, rest.length() - 1), opensChannelsFirst));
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
            throw new IllegalStateException("every Java has SHA-256", missing);
        }
    }

    // ------------------------------------------------------------------ checks

    public boolean isOn() {
        return isOn;
    }

    /// Any password will do.
    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    /// Whether somebody may log in with this password. Takes as long for a wrong one as for a right one.
    boolean admit(byte[] password) {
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

    boolean opensAll() {
        return selectors.stream().anyMatch(Selector::opensAll);
    }

    /// What the selector says that comes closest to letting a command pass; null if one lets it.
    @Nullable
    Denial denial(String name, Request request, List<NamedKey> keys) {
        KnownCommand command = command(name);
        Denial closest = null;
        for (Selector selector : selectors) {
            Denial denial = selector.denial(command, request, keys);
            if (denial == null) {
                return null;
            }
            closest = closest == null || denial.saysMoreThan(closest) ? denial : closest;
        }
        return closest;
    }

    /// Whether a command may run and also read keys that it does not name.
    boolean readsEveryKey(String name, Request request, List<NamedKey> keys) {
        KnownCommand command = command(name);
        return selectors.stream()
                .anyMatch(selector -> selector.readsEveryKey() && selector.denial(command, request, keys) == null);
    }

    private KnownCommand command(String name) {
        KnownCommand command = known.named(name);
        return command == null ? known.ofTheFuture() : command;
    }

    /// Whether each pattern of channels is still there that was there before.
    public boolean keepsChannelsOf(Rules before) {
        if (selectors.stream().anyMatch(Selector::opensAllChannels)) {
            return true;
        }
        Set<String> kept = new HashSet<>();
        selectors.forEach(selector -> kept.addAll(selector.channels()));
        return before.selectors.stream().allMatch(old -> !old.opensAllChannels() && kept.containsAll(old.channels()));
    }

    /// @param isPattern as PSUBSCRIBE has it
    public boolean opensChannel(byte[] name, boolean isPattern) {
        return selectors.stream().anyMatch(selector -> selector.opensChannel(name, isPattern));
    }

    // ------------------------------------------------------------------ what they say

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
        if (payloadChecks != PayloadChecks.UNSAID) {
            flags.add(payloadChecks.word);
        }
        return flags;
    }

    /// The SHA-256 of each.
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    public List<Selector> selectors() {
        return List.copyOf(selectors);
    }

    /// All of it, as rules that lead here from nothing.
    public String text() {
        StringBuilder text = new StringBuilder(String.join(" ", flags()));
        passwords.forEach(hash -> text.append(" #").append(hash));
        text.append(' ').append(root().rules());
        selectors.stream()
                .skip(1)
                .forEach(selector -> text.append(" (").append(selector.rules()).append(')'));
        return text.toString();
    }
}
