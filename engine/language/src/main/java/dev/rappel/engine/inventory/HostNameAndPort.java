package dev.rappel.engine.inventory;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * A host name with an optional port, as written in inventories: {@code web1}, {@code web1:2222},
 * {@code 2001:db8::1}, {@code [2001:db8::1]:22}. The name may still contain ranges.
 *
 * @param name the name without brackets and port
 * @param from the offset of the name in the input
 * @param port the digits of the port, or an empty string
 */
public record HostNameAndPort(String name, int from, String port) {

    /** Splits off the port. Never fails, because the name is validated separately. */
    public static HostNameAndPort split(String text) {
        int bracket = text.startsWith("[") ? text.lastIndexOf("]:") : -1;
        if (bracket > 1 && isDigits(text, bracket + 2)) {
            String inner = text.substring(1, bracket);
            if (inner.indexOf('[') < 0 || isIpv6(inner.substring(0, inner.indexOf('[')) + "1")) {
                return new HostNameAndPort(inner, 1, text.substring(bracket + 2));
            }
        }
        int colon = firstColonOutsideBrackets(text);
        return colon >= 0 && isDigits(text, colon + 1)
                ? new HostNameAndPort(text.substring(0, colon), 0, text.substring(colon + 1))
                : new HostNameAndPort(text, 0, "");
    }

    private static boolean isDigits(String text, int from) {
        return from < text.length() && text.substring(from).chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static int firstColonOutsideBrackets(String text) {
        boolean inside = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '[') {
                inside = true;
            } else if (c == ']') {
                inside = false;
            } else if (c == ':' && !inside) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the port, or empty if it is not between 1 and 65535. */
    public OptionalInt portNumber() {
        return port(port);
    }

    /** Parses a port, or returns empty if the text is not a number between 1 and 65535. */
    public static OptionalInt port(String digits) {
        if (digits.length() > 9 || !isDigits(digits, 0)) {
            return OptionalInt.empty();
        }
        int number = Integer.parseInt(digits);
        return number >= 1 && number <= 65535 ? OptionalInt.of(number) : OptionalInt.empty();
    }

    /**
     * Returns the reason why a name is not a valid host name after range expansion, or empty if it is valid.
     * Characters that are special in host patterns, file names or {@code ssh} arguments are rejected.
     */
    public static Optional<String> validationError(String name) {
        if (name.isEmpty()) {
            return Optional.of("a host name cannot be empty");
        }
        if (name.startsWith("-")) {
            return Optional.of("ssh would treat a name that starts with `-` as an option");
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (Character.isWhitespace(c) || Character.isISOControl(c)) {
                return Optional.of("a host name cannot contain whitespace");
            }
            if ("[]*?!&~,;|<>()\"'`$\\{}=@/#".indexOf(c) >= 0) {
                return Optional.of("a host name cannot contain `" + c + "`");
            }
        }
        if (name.indexOf(':') >= 0 && !isIpv6(name)) {
            return Optional.of("a host name cannot contain `:` unless it is an IPv6 address");
        }
        return Optional.empty();
    }

    /** Removes the brackets around an IPv6 address, which are only needed before a port. */
    public static String withoutBrackets(String address) {
        return isInBrackets(address) ? address.substring(1, address.length() - 1) : address;
    }

    public static boolean isInBrackets(String address) {
        return address.startsWith("[") && address.endsWith("]") && isIpv6(address.substring(1, address.length() - 1));
    }

    /** Whether the text is an IPv6 address, with or without a zone. */
    public static boolean isIpv6(String text) {
        int zone = text.indexOf('%');
        String address = zone > 0 ? text.substring(0, zone) : text;
        int gap = address.indexOf("::");
        if (gap < 0) {
            return countGroups(address) == 8;
        }
        String left = address.substring(0, gap);
        String right = address.substring(gap + 2);
        int before = left.isEmpty() ? 0 : countGroups(left);
        int after = right.isEmpty() ? 0 : countGroups(right);
        return before >= 0 && after >= 0 && before + after <= 7 && (left.isEmpty() || left.indexOf('.') < 0);
    }

    /** Counts the colon-separated 16-bit groups, or returns -1 if the input is malformed. */
    private static int countGroups(String text) {
        String[] pieces = text.split(":", -1);
        int count = 0;
        for (int i = 0; i < pieces.length; i++) {
            if (i == pieces.length - 1 && pieces[i].indexOf('.') >= 0) {
                if (!isIpv4(pieces[i])) {
                    return -1;
                }
                count += 2;
            } else if (isHex(pieces[i])) {
                count++;
            } else {
                return -1;
            }
        }
        return count;
    }

    private static boolean isHex(String piece) {
        return !piece.isEmpty()
                && piece.length() <= 4
                && piece.chars().allMatch(c -> c < 128 && Character.digit(c, 16) >= 0);
    }

    static boolean isIpv4(String text) {
        String[] bytes = text.split("\\.", -1);
        if (bytes.length != 4) {
            return false;
        }
        for (String octet : bytes) {
            if (!isDigits(octet, 0) || octet.length() > 3 || Integer.parseInt(octet) > 255) {
                return false;
            }
        }
        return true;
    }
}
