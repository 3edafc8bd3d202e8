package io.redisreplicaset.datanode.command.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the notation in which a command declares its [Argument]s.
final class ArgumentParser {
    private static final Pattern WORD = Pattern.compile("'[^']*'|[\\w-]+");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final Pattern KEY = Pattern.compile("key|(key|pattern)(\\d)");
    private static final Set<String> PLAIN_TYPES = Set.of("string", "integer", "double", "unix-time", "pattern");
    private static final int NO_KEY = -1;

    private record Shape(String type, int keySpec, List<Argument> parts) {
        Shape(String type) {
            this(type, NO_KEY, List.of());
        }
    }

    private final String syntax;
    private int at;

    ArgumentParser(String syntax) {
        this.syntax = syntax.strip();
    }

    List<Argument> all() {
        List<Argument> arguments = new ArrayList<>();
        while (at < syntax.length()) {
            arguments.add(argument());
        }
        return arguments;
    }

    private Argument argument() {
        boolean isOptional = takes("[");
        boolean isQuoted = syntax.startsWith("'", at);
        String name = word();
        boolean isPureToken = !isQuoted && Character.isUpperCase(name.charAt(0));
        String token = "";
        if (takes("=")) {
            isPureToken = false;
            token = name;
            name = word();
        } else if (isPureToken) {
            token = name;
            name = token.toLowerCase(Locale.ROOT);
        }
        String displayText = takes("/") ? word() : name;
        Shape shape = isPureToken ? new Shape("pure-token") : shape(name);
        String since = takes("@") ? next(VERSION, "a version") : "";
        String deprecatedSince = takes("~") ? next(VERSION, "a version") : "";
        return new Argument(
                name,
                shape.parts().isEmpty() ? displayText : "",
                shape.type(),
                shape.keySpec(),
                token,
                since,
                deprecatedSince,
                flags(isOptional),
                shape.parts());
    }

    private Shape shape(String name) {
        if (takes("(")) {
            return parts();
        }
        String type = takes(":") ? word() : name.equals("key") ? "key" : "string";
        Matcher key = KEY.matcher(type);
        if (key.matches()) {
            return key.group(1) == null
                    ? new Shape("key", 0, List.of())
                    : new Shape(key.group(1), Integer.parseInt(key.group(2)), List.of());
        }
        if (type.equals("token")) {
            return new Shape("pure-token");
        }
        if (!PLAIN_TYPES.contains(type)) {
            throw syntaxError("a type");
        }
        return new Shape(type);
    }

    private Shape parts() {
        List<Argument> parts = new ArrayList<>(List.of(argument()));
        boolean isChoice = syntax.startsWith("|", at);
        while (!takes(")")) {
            if (isChoice) {
                require("|");
            }
            parts.add(argument());
        }
        return new Shape(isChoice ? "oneof" : "block", NO_KEY, parts);
    }

    private List<String> flags(boolean isOptional) {
        List<String> flags = new ArrayList<>(isOptional ? List.of("optional") : List.of());
        if (takes("...")) {
            flags.add("multiple");
            if (takes("!")) {
                flags.add("multiple_token");
            }
        }
        if (isOptional) {
            require("]");
        }
        return flags;
    }

    private String word() {
        return next(WORD, "a word").replace("'", "");
    }

    private String next(Pattern pattern, String what) {
        Matcher matcher = pattern.matcher(syntax).region(at, syntax.length());
        if (!matcher.lookingAt()) {
            throw syntaxError(what);
        }
        skipTo(matcher.end());
        return matcher.group();
    }

    private void require(String sign) {
        if (!takes(sign)) {
            throw syntaxError(sign);
        }
    }

    private boolean takes(String sign) {
        boolean isNext = syntax.startsWith(sign, at);
        if (isNext) {
            skipTo(at + sign.length());
        }
        return isNext;
    }

    private void skipTo(int end) {
        at = end;
        while (at < syntax.length() && Character.isWhitespace(syntax.charAt(at))) {
            at++;
        }
    }

    private IllegalStateException syntaxError(String what) {
        return new IllegalStateException("expected " + what + " at index " + at + " of the argument syntax " + syntax);
    }
}
