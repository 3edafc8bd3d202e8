package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import java.util.Arrays;

/// Matches a Lua pattern against a string. As in Lua 5.1, a pattern ends at its first NUL.
final class Pattern {
    static final int NOT_FOUND = -1;

    private static final int MAX_CAPTURES = 32;

    /// The matcher's maximum recursion depth.
    private static final int MAX_NESTED = 200;

    /// The length that marks a capture as not yet closed.
    private static final int OPEN = -1;

    /// The length that marks a position capture, `()`.
    private static final int POSITION = -2;

    private final Call call;
    private final byte[] text;
    private final byte[] pattern;
    private final int[] starts = new int[MAX_CAPTURES];
    private final int[] lengths = new int[MAX_CAPTURES];
    private int captures;
    private int nested;

    Pattern(Call call, LuaString text, LuaString pattern) {
        this.call = call;
        this.text = text.bytes();
        this.pattern = pattern.bytes();
    }

    /// Whether the pattern contains no special characters.
    static boolean isPlain(LuaString pattern) {
        for (byte b : pattern.bytes()) {
            if (b == 0) {
                return true;
            }
            if ("^$*+?.([%-".indexOf(b) >= 0) {
                return false;
            }
        }
        return true;
    }

    /// Tries to match the pattern at one position in the text.
    ///
    /// @param from the index in the text at which the match must start
    /// @param patternFrom the start index in the pattern
    /// @return the index after the match, or [#NOT_FOUND]
    int match(int from, int patternFrom) {
        captures = 0;
        nested = 0;
        return matchHere(from, patternFrom);
    }

    // ---- Recording and returning captures

    int captures() {
        return captures;
    }

    /// Returns a capture, or the entire match if the pattern has no captures.
    LuaValue capture(int index, int from, int to) {
        if (index >= captures) {
            if (index != 0) {
                throw call.error("invalid capture index");
            }
            return part(from, to);
        }
        return switch (lengths[index]) {
            case OPEN -> throw call.error("unfinished capture");
            case POSITION -> LuaNumber.of(starts[index] + 1);
            default -> part(starts[index], starts[index] + lengths[index]);
        };
    }

    LuaValue[] allCaptures(int from, int to) {
        LuaValue[] all = new LuaValue[Math.max(1, captures)];
        for (int i = 0; i < all.length; i++) {
            all[i] = capture(i, from, to);
        }
        return all;
    }

    private LuaString part(int from, int to) {
        call.meter().charge(to - from);
        return new LuaString(Arrays.copyOfRange(text, from, to));
    }

    private int begin(int at, int next, int kind) {
        if (captures == MAX_CAPTURES) {
            throw call.error("too many captures");
        }
        starts[captures] = at;
        lengths[captures++] = kind;
        int end = matchHere(at, next);
        if (end == NOT_FOUND) {
            captures--;
        }
        return end;
    }

    private int end(int at, int next) {
        int index = captures - 1;
        while (index >= 0 && lengths[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw call.error("invalid pattern capture");
        }
        lengths[index] = at - starts[index];
        int end = matchHere(at, next);
        if (end == NOT_FOUND) {
            lengths[index] = OPEN;
        }
        return end;
    }

    /// Matches a back-reference to an earlier capture, `%1` to `%9`.
    private int backReference(int at, int digit) {
        int index = digit - '1';
        if (index < 0 || index >= captures || lengths[index] == OPEN) {
            throw call.error("invalid capture index");
        }
        int length = Math.max(0, lengths[index]);
        boolean isSame = text.length - at >= length
                && Arrays.equals(text, at, at + length, text, starts[index], starts[index] + length);
        return isSame ? at + length : NOT_FOUND;
    }

    // ---- Matching pattern items and repetitions

    /// A character of the pattern; 0 at its end.
    private int character(int at) {
        return at < pattern.length ? pattern[at] & 0xFF : 0;
    }

    private int matchHere(int from, int patternFrom) {
        if (++nested > MAX_NESTED) {
            throw call.error("pattern too complex");
        }
        int at = from;
        int next = patternFrom;
        while (true) {
            call.meter().step();
            int result;
            int c = character(next);
            int escaped = c == '%' ? character(next + 1) : 0;
            if (c == 0) {
                result = at;
            } else if (c == '(') {
                result = character(next + 1) == ')' ? begin(at, next + 2, POSITION) : begin(at, next + 1, OPEN);
            } else if (c == ')') {
                result = end(at, next + 1);
            } else if (c == '$' && character(next + 1) == 0) {
                result = at == text.length ? at : NOT_FOUND;
            } else if (escaped == 'b' || escaped == 'f' || (escaped >= '0' && escaped <= '9')) {
                at = special(at, next, escaped);
                next = escaped == 'b' ? next + 4 : escaped == 'f' ? classEnd(next + 2) : next + 2;
                if (at != NOT_FOUND) {
                    continue;
                }
                result = NOT_FOUND;
            } else {
                int end = classEnd(next);
                int repeat = character(end);
                if (repeat != '?' && repeat != '*' && repeat != '+' && repeat != '-') {
                    if (at < text.length && matchesSingle(at, next, end)) {
                        at++;
                        next = end;
                        continue;
                    }
                    result = NOT_FOUND;
                } else {
                    result = repeated(at, next, end, repeat);
                }
            }
            nested--;
            return result;
        }
    }

    private int special(int at, int next, int kind) {
        return switch (kind) {
            case 'b' -> balanced(at, next + 2);
            case 'f' -> isFrontier(at, next + 2) ? at : NOT_FOUND;
            default -> backReference(at, kind);
        };
    }

    private int repeated(int at, int next, int end, int repeat) {
        return switch (repeat) {
            case '?' -> {
                int with = at < text.length && matchesSingle(at, next, end) ? matchHere(at + 1, end + 1) : NOT_FOUND;
                yield with == NOT_FOUND ? matchHere(at, end + 1) : with;
            }
            case '*' -> matchGreedy(at, next, end);
            case '+' -> at < text.length && matchesSingle(at, next, end) ? matchGreedy(at + 1, next, end) : NOT_FOUND;
            default -> matchLazy(at, next, end);
        };
    }

    private int matchGreedy(int at, int next, int end) {
        int to = at;
        while (to < text.length && matchesSingle(to, next, end)) {
            call.meter().step();
            to++;
        }
        for (int i = to; i >= at; i--) {
            int result = matchHere(i, end + 1);
            if (result != NOT_FOUND) {
                return result;
            }
        }
        return NOT_FOUND;
    }

    private int matchLazy(int from, int next, int end) {
        int at = from;
        while (true) {
            int result = matchHere(at, end + 1);
            if (result != NOT_FOUND) {
                return result;
            }
            if (at == text.length || !matchesSingle(at, next, end)) {
                return NOT_FOUND;
            }
            at++;
        }
    }

    private int balanced(int from, int next) {
        int open = character(next);
        int close = character(next + 1);
        if (open == 0 || close == 0) {
            throw call.error("unbalanced pattern");
        }
        if (from >= text.length || (text[from] & 0xFF) != open) {
            return NOT_FOUND;
        }
        int depth = 1;
        for (int at = from + 1; at < text.length; at++) {
            int c = text[at] & 0xFF;
            if (c == close) {
                if (--depth == 0) {
                    return at + 1;
                }
            } else if (c == open) {
                depth++;
            }
        }
        return NOT_FOUND;
    }

    private boolean isFrontier(int at, int next) {
        if (character(next) != '[') {
            throw call.error("missing '[' after '%f' in pattern");
        }
        int end = classEnd(next);
        int before = at == 0 ? 0 : text[at - 1] & 0xFF;
        int here = at == text.length ? 0 : text[at] & 0xFF;
        return !isInSet(before, next, end - 1) && isInSet(here, next, end - 1);
    }

    // ---- Matching character classes and sets

    /// Returns the pattern index after the character or character class at `from`.
    private int classEnd(int from) {
        int c = character(from);
        if (c == '%') {
            if (character(from + 1) == 0) {
                throw call.error("malformed pattern (ends with '%')");
            }
            return from + 2;
        }
        if (c != '[') {
            return from + 1;
        }
        int at = character(from + 1) == '^' ? from + 2 : from + 1;
        do {
            int some = character(at++);
            if (some == 0) {
                throw call.error("malformed pattern (missing ']')");
            }
            if (some == '%' && character(at) != 0) {
                at++;
            }
        } while (character(at) != ']');
        return at + 1;
    }

    private boolean matchesSingle(int at, int next, int end) {
        int c = text[at] & 0xFF;
        return switch (character(next)) {
            case '.' -> true;
            case '%' -> isInClass(c, character(next + 1));
            case '[' -> isInSet(c, next, end - 1);
            default -> character(next) == c;
        };
    }

    /// Whether character `c` matches the bracketed character class that starts at pattern index `from`.
    ///
    /// @param last the index of the closing `]`
    private boolean isInSet(int c, int from, int last) {
        boolean isWanted = character(from + 1) != '^';
        int at = isWanted ? from + 1 : from + 2;
        while (at < last) {
            int some = character(at);
            if (some == '%') {
                if (isInClass(c, character(at + 1))) {
                    return isWanted;
                }
                at += 2;
            } else if (character(at + 1) == '-' && at + 2 < last) {
                if (some <= c && c <= character(at + 2)) {
                    return isWanted;
                }
                at += 3;
            } else {
                if (some == c) {
                    return isWanted;
                }
                at++;
            }
        }
        return !isWanted;
    }

    private static boolean isInClass(int c, int name) {
        boolean isLower = c >= 'a' && c <= 'z';
        boolean isUpper = c >= 'A' && c <= 'Z';
        boolean isDigit = c >= '0' && c <= '9';
        boolean isIn = switch (name | 0x20) {
            case 'a' -> isLower || isUpper;
            case 'c' -> c < ' ' || c == 127;
            case 'd' -> isDigit;
            case 'l' -> isLower;
            case 'p' -> c > ' ' && c < 127 && !isLower && !isUpper && !isDigit;
            case 's' -> c == ' ' || (c >= '\t' && c <= '\r');
            case 'u' -> isUpper;
            case 'w' -> isLower || isUpper || isDigit;
            case 'x' -> isDigit || ((c | 0x20) >= 'a' && (c | 0x20) <= 'f');
            case 'z' -> c == 0;
            default -> false;
        };
        boolean isClass = "acdlpsuwxz".indexOf(name | 0x20) >= 0 && Character.isLetter(name);
        if (!isClass) {
            return name == c;
        }
        // An upper-case class letter negates the class.
        return isIn == (name >= 'a');
    }
}
