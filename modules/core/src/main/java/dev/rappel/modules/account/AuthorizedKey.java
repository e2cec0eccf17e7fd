package dev.rappel.modules.account;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A line of an {@code authorized_keys} file. */
record AuthorizedKey(String options, String type, String blob, String comment) {
    private static final Pattern LINE = Pattern.compile(
            "(?:((?:[^\\s\"]|\"(?:\\\\.|[^\"\\\\])*+\")++)\\s+)??((?:ssh-|ecdsa-sha2-|sk-|webauthn-sk-|rsa-sha2-)\\S+)\\s+([A-Za-z0-9+/=]+)(?:\\s+(.*))?");
    private static final Pattern OPTION = Pattern.compile("(?:[^,\"]|\"(?:\\\\.|[^\"\\\\])*+\")++");

    /** Returns empty for a comment or any other line without a key. */
    static Optional<AuthorizedKey> parse(String line) {
        Matcher parts = LINE.matcher(line.strip());
        if (line.strip().startsWith("#") || !parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new AuthorizedKey(
                Objects.requireNonNullElse(parts.group(1), ""),
                parts.group(2),
                parts.group(3),
                Objects.requireNonNullElse(parts.group(4), "").replaceAll("\\s+", " ")));
    }

    /** Whether the lines differ at most in spacing and in the order of their options. */
    boolean isSame(AuthorizedKey other) {
        return blob.equals(other.blob)
                && type.equals(other.type)
                && comment.strip()
                        .replaceAll("\\s+", " ")
                        .equals(other.comment.strip().replaceAll("\\s+", " "))
                && optionSet().equals(other.optionSet());
    }

    private Set<String> optionSet() {
        return OPTION.matcher(options).results().map(found -> found.group()).collect(Collectors.toSet());
    }

    /** Returns the line as Ansible writes it, with a space after the key even if there is no comment. */
    String line() {
        return (options.isEmpty() ? "" : options + " ") + type + " " + blob + " " + comment + "\n";
    }
}
