package io.redisreplicaset.datanode.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Parses an ACL file, with one `user <name> <rule> …` per line. Continues after an error to report all errors at once.
final class AclFileParser {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final KnownCommands known;
    private final String source;
    private final boolean allChannelsByDefault;
    private final Map<String, Rules> users = new TreeMap<>();
    private final StringBuilder errorText = new StringBuilder();

    AclFileParser(KnownCommands known, String source, boolean allChannelsByDefault) {
        this.known = known;
        this.source = source;
        this.allChannelsByDefault = allChannelsByDefault;
    }

    Map<String, Rules> read(String text) throws RuleException {
        int number = 0;
        for (String line :
                text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).split("\n", -1)) {
            number++;
            if (!line.isBlank() && !line.strip().startsWith("#")) {
                read(number, List.of(line.strip().split(" ")));
            }
        }
        if (!errorText.isEmpty()) {
            throw new RuleException(errorText
                    + "WARNING: ACL errors detected, no change to the previously active ACL rules was performed");
        }
        return users;
    }

    private void read(int number, List<String> words) {
        String place = source + ":" + number;
        if (!words.getFirst().equals("user") || words.size() < 2) {
            errorText.append(place).append(" should start with user keyword followed by the username. ");
            return;
        }
        String name = words.get(1);
        if (RuleText.hasWhitespace(name)) {
            errorText.append("'" + place + ": username '" + name + "' contains invalid characters. ");
            return;
        }
        if (users.containsKey(name)) {
            errorText.append("WARNING: Duplicate user '" + name + "' found on line " + number + ". ");
            return;
        }
        Rules rules = new Rules(known, allChannelsByDefault);
        users.put(name, rules);
        try {
            Users.requireNotInternal(name);
            apply(place, rules, Rules.joined(words.subList(2, words.size())));
        } catch (RuleException refused) {
            errorText.append(place).append(": ").append(refused.text()).append(' ');
        }
    }

    /// Applies one user's ACL rules and collects the errors.
    ///
    /// Every unknown command or category is reported. For other errors, only the first is reported, because it may
    /// have caused the rest. That report does not quote the rule, which may be a password.
    private void apply(String place, Rules rules, List<String> words) {
        List<String> others = new ArrayList<>();
        for (String word : words) {
            String rule = word.strip();
            try {
                rules.apply(rule);
            } catch (RuleException refused) {
                if (refused.isAboutUnknownName()) {
                    errorText.append(place + ": Error in applying operation '" + rule + "': " + refused.text() + ". ");
                } else {
                    others.add(place + ": " + refused.text() + ". ");
                }
            }
        }
        others.stream().limit(1).forEach(errorText::append);
    }
}
