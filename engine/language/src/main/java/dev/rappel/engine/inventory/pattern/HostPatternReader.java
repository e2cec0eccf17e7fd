package dev.rappel.engine.inventory.pattern;

import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.inventory.pattern.HostPattern.Names;
import dev.rappel.engine.inventory.pattern.HostPattern.Part;
import dev.rappel.engine.inventory.pattern.HostPattern.Positions;
import dev.rappel.engine.inventory.pattern.HostPattern.Sign;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.syntax.GlobPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.PatternSyntaxException;

/**
 * Parses host patterns by Ansible's rules, but rejects those that Ansible silently misinterprets.
 * In Ansible, an invalid regular expression, an empty pattern and {@code 2001:*} all select every
 * host.
 */
final class HostPatternReader {
    private static final java.util.regex.Pattern SUBSCRIPT =
            java.util.regex.Pattern.compile("(.+)\\[(?:(-?[0-9]{1,9})|([0-9]{1,9}):([0-9]{0,9}))\\]");

    private static final java.util.regex.Pattern BRACKETS = java.util.regex.Pattern.compile(".+\\[([^\\[\\]]*)\\]");

    /** A range of offsets in the pattern. */
    private record Piece(int from, int to) {}

    private final String text;
    private final TextPositions textPositions;
    private final DiagnosticCollector problems;
    private boolean invalid;

    HostPatternReader(String text, TextPositions textPositions, DiagnosticCollector problems) {
        this.text = text;
        this.textPositions = textPositions;
        this.problems = problems;
    }

    Optional<HostPattern> read() {
        if (text.isBlank()) {
            report(
                    InventoryErrorCode.EMPTY_PATTERN,
                    0,
                    text.length(),
                    "an empty pattern selects no hosts",
                    "specify hosts, groups or `all`");
            return Optional.empty();
        }
        if (text.length() > HostPattern.MAX_LENGTH) {
            report(
                    InventoryErrorCode.TOO_LARGE,
                    0,
                    text.length(),
                    "the pattern is longer than " + HostPattern.MAX_LENGTH + " characters",
                    "list the names in a file, one per line, and use `--limit @file`");
            return Optional.empty();
        }
        boolean commas = text.indexOf(',') >= 0;
        List<Part> parts = new ArrayList<>();
        for (Piece piece : commas ? splitAtCommas() : splitAtColons()) {
            part(piece, commas).ifPresent(parts::add);
        }
        if (!invalid && parts.isEmpty()) {
            report(
                    InventoryErrorCode.EMPTY_PATTERN,
                    0,
                    text.length(),
                    "an empty pattern selects no hosts",
                    "specify hosts, groups or `all`");
        }
        if (!commas) {
            rejectWildcardPart(parts);
        }
        return invalid ? Optional.empty() : Optional.of(new HostPattern(text, parts));
    }

    /** Parses one line of a limit file as a single part. */
    Optional<Part> single() {
        Optional<Part> part = part(trimmed(0, text.length()), true);
        return invalid ? Optional.empty() : part;
    }

    private void report(InventoryErrorCode code, int from, int to, String title, String help) {
        invalid = true;
        problems.add(Diagnostic.error(code, title, textPositions.at(from, to)).help(help));
    }

    private Piece trimmed(int from, int to) {
        int begin = from;
        int end = to;
        while (begin < end && Character.isWhitespace(text.charAt(begin))) {
            begin++;
        }
        while (end > begin && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return new Piece(begin, end);
    }

    /** Splits at commas and ignores empty pieces, as in {@code h1,h2,}. */
    private List<Piece> splitAtCommas() {
        List<Piece> pieces = new ArrayList<>();
        int from = 0;
        while (from <= text.length()) {
            int comma = text.indexOf(',', from);
            int to = comma < 0 ? text.length() : comma;
            Piece piece = trimmed(from, to);
            if (piece.from() < piece.to()) {
                pieces.add(piece);
            }
            from = to + 1;
        }
        return pieces;
    }

    private List<Piece> splitAtColons() {
        Piece whole = trimmed(0, text.length());
        String inner = text.substring(whole.from(), whole.to());
        if (HostNameAndPort.isIpv6(inner)) {
            return List.of(whole);
        }
        HostNameAndPort split = HostNameAndPort.split(inner);
        if (!split.port().isEmpty()
                && HostNameAndPort.validationError(withoutBrackets(split.name()))
                        .isEmpty()) {
            report(
                    InventoryErrorCode.AMBIGUOUS_PATTERN,
                    whole.from(),
                    whole.to(),
                    "`" + inner + "` looks like a host with a port, but patterns cannot have ports",
                    "write `"
                            + split.name()
                            + "`; or, if `"
                            + split.port()
                            + "` is a name, separate it with a comma: `"
                            + split.name()
                            + ","
                            + split.port()
                            + "`");
            return List.of();
        }
        List<Piece> pieces = new ArrayList<>();
        int from = whole.from();
        int at = from;
        while (at <= whole.to()) {
            if (at == whole.to() || text.charAt(at) == ':') {
                Piece piece = trimmed(from, at);
                if (piece.from() == piece.to()) {
                    report(
                            InventoryErrorCode.AMBIGUOUS_PATTERN,
                            whole.from(),
                            whole.to(),
                            "empty part in `" + inner + "`",
                            inner.contains("::")
                                    ? "if this is an IPv6 address, add a comma after it: `" + inner + ",`"
                                    : "remove the extra `:`");
                    return List.of();
                }
                pieces.add(piece);
                from = at + 1;
            } else if (text.charAt(at) == '[') {
                int close = text.indexOf(']', at);
                at = close < 0 ? at : close;
            }
            at++;
        }
        return Collections.unmodifiableList(pieces);
    }

    private static String withoutBrackets(String name) {
        return name.replaceAll("\\[[^\\]]*\\]", "x");
    }

    private Optional<Part> part(Piece piece, boolean commas) {
        int from = piece.from();
        Sign sign = switch (text.charAt(from)) {
            case '&' -> Sign.ALSO_IN;
            case '!' -> Sign.NOT_IN;
            default -> Sign.ADD;
        };
        if (sign != Sign.ADD) {
            from++;
        }
        String name = text.substring(from, piece.to());
        if (name.isBlank() || name.startsWith("!") || name.startsWith("&")) {
            report(
                    InventoryErrorCode.EMPTY_PATTERN,
                    piece.from(),
                    piece.to(),
                    "missing name after `" + text.charAt(piece.from()) + "`",
                    "add a host or group name directly after the operator");
            return Optional.empty();
        }
        if (name.startsWith("~")) {
            return regex(sign, name, from, piece, commas);
        }
        if (!validateName(name, from, piece, commas)) {
            return Optional.empty();
        }
        Matcher subscript = SUBSCRIPT.matcher(name);
        if (subscript.matches()) {
            return positions(subscript, from, piece)
                    .map(positions -> createPart(sign, subscript.group(1), Optional.of(positions), piece));
        }
        return rejectMalformedSubscript(name, from, piece)
                ? Optional.empty()
                : Optional.of(createPart(sign, name, Optional.empty(), piece));
    }

    private Part createPart(Sign sign, String name, Optional<Positions> positions, Piece piece) {
        Names names = GlobPattern.isGlob(name) ? new Names.Like(name) : new Names.Exactly(name);
        return new Part(sign, name, names, positions, textPositions.at(piece.from(), piece.to()));
    }

    private Optional<Part> regex(Sign sign, String name, int from, Piece piece, boolean commas) {
        String regex = name.substring(1);
        try {
            if (regex.isEmpty()) {
                throw new PatternSyntaxException("an empty expression matches every name", regex, -1);
            }
            NameRegex.of(regex);
            return Optional.of(new Part(
                    sign,
                    name,
                    new Names.Matching(regex),
                    Optional.empty(),
                    textPositions.at(piece.from(), piece.to())));
        } catch (PatternSyntaxException e) {
            invalid = true;
            int index = Math.clamp(e.getIndex(), 0, Math.max(0, regex.length() - 1));
            Diagnostic bad = Diagnostic.error(
                            InventoryErrorCode.BAD_REGEX,
                            "`" + name + "` is not a valid regular expression",
                            textPositions.at(Math.min(from + 1 + index, piece.to()), piece.to()))
                    .note(e.getDescription());
            boolean split = !commas && text.indexOf(':') >= 0;
            problems.add(
                    split
                            ? bad.help(
                                    "`:` separates parts even inside a regular expression, unless the pattern contains"
                                            + " a comma: `~expression,`")
                            : bad.help("write `~` and a regular expression, such as `~web[0-9]+$`"));
            return Optional.empty();
        }
    }

    /** Checks that a name has no whitespace, stray separators or unmatched brackets. */
    private boolean validateName(String name, int from, Piece piece, boolean commas) {
        if (name.chars().anyMatch(Character::isWhitespace)) {
            report(
                    InventoryErrorCode.AMBIGUOUS_PATTERN,
                    piece.from(),
                    piece.to(),
                    "unexpected whitespace in `" + name + "`",
                    "separate names with commas: `" + name.strip().replaceAll("\\s+", ",") + "`");
            return false;
        }
        int open = name.indexOf('[');
        if ((open >= 0 && name.indexOf(']', open) < 0) || (open < 0 && name.indexOf(']') >= 0)) {
            int at = open >= 0 ? open : name.indexOf(']');
            report(
                    InventoryErrorCode.BAD_POSITION,
                    from + at,
                    from + at + 1,
                    "unmatched bracket",
                    "write `name[0]`, `name[0:2]` or a character class such as `web[abc]`");
            return false;
        }
        boolean colon = withoutBrackets(name).indexOf(':') >= 0 && !HostNameAndPort.isIpv6(name);
        if (commas && colon && !isIpv6Glob(name)) {
            report(
                    InventoryErrorCode.AMBIGUOUS_PATTERN,
                    piece.from(),
                    piece.to(),
                    "the pattern mixes `:` and `,` as separators",
                    "use commas only: `" + text.strip().replace(':', ',') + "`");
            return false;
        }
        return true;
    }

    /**
     * Whether the name is an IPv6 address with wildcards. Such a name is split at its colons unless the pattern is
     * comma-separated.
     */
    private static boolean isIpv6Glob(String name) {
        return GlobPattern.isGlob(name)
                && name.chars().allMatch(c -> Character.digit(c, 16) >= 0 || ":*?[].-!".indexOf(c) >= 0);
    }

    private Optional<Positions> positions(Matcher subscript, int from, Piece piece) {
        if (subscript.group(2) != null) {
            int at = Integer.parseInt(subscript.group(2));
            return Optional.of(new Positions(at, Optional.of(at), true));
        }
        int first = Integer.parseInt(subscript.group(3));
        if (subscript.group(4).isEmpty()) {
            return Optional.of(new Positions(first, Optional.empty(), false));
        }
        int last = Integer.parseInt(subscript.group(4));
        if (last < first) {
            report(
                    InventoryErrorCode.BAD_POSITION,
                    from + subscript.end(1),
                    piece.to(),
                    "the subscript range is reversed",
                    "put the smaller index first: `[" + last + ":" + first + "]`");
            return Optional.empty();
        }
        return Optional.of(new Positions(first, Optional.of(last), false));
    }

    /**
     * Reports trailing brackets that look like a subscript but would be parsed as a character
     * class.
     */
    private boolean rejectMalformedSubscript(String name, int from, Piece piece) {
        Matcher brackets = BRACKETS.matcher(name);
        if (!brackets.matches()) {
            return false;
        }
        String inner = brackets.group(1);
        int at = from + brackets.start(1) - 1;
        String base = name.substring(0, brackets.start(1) - 1);
        if (inner.matches("[0-9]+-[0-9]*")) {
            report(
                    InventoryErrorCode.BAD_POSITION,
                    at,
                    piece.to(),
                    "`[" + inner + "]` could be a subscript or a character class",
                    "for a subscript write `"
                            + base
                            + "["
                            + inner.replace('-', ':')
                            + "]`, for a character class `~"
                            + base
                            + "["
                            + inner
                            + "]$`");
            return true;
        }
        if (inner.indexOf(':') >= 0) {
            report(
                    InventoryErrorCode.BAD_POSITION,
                    at,
                    piece.to(),
                    "`[" + inner + "]` is not a valid subscript",
                    inner.startsWith(":") && inner.substring(1).matches("[0-9]+")
                            ? "add the start index: `" + base + "[0" + inner + "]`"
                            : "use zero-based indexes: `[0]`, `[0:2]`, `[1:]`, `[-1]`; a character class has no `:`,"
                                    + " as in `[abc]`");
            return true;
        }
        if (inner.isEmpty() || inner.matches("-?[0-9]+")) {
            report(
                    InventoryErrorCode.BAD_POSITION,
                    at,
                    piece.to(),
                    "`[" + inner + "]` is not a valid subscript",
                    "use a zero-based index, such as `[0]`");
            return true;
        }
        return false;
    }

    /**
     * Rejects a pattern such as {@code 2001:*}, which is meant as an address but would select every
     * host.
     */
    private void rejectWildcardPart(List<Part> parts) {
        List<Part> added =
                parts.stream().filter(part -> part.sign() == Sign.ADD).toList();
        for (Part part : added) {
            if (added.size() > 1 && !part.text().isEmpty() && part.text().matches("[*?]*\\*[*?]*")) {
                invalid = true;
                problems.add(Diagnostic.error(
                                InventoryErrorCode.AMBIGUOUS_PATTERN,
                                "`" + part.text() + "` as a separate part selects every host",
                                part.span())
                        .note("`:` separates the parts of a pattern")
                        .help("to match IPv6 addresses, add a comma after the pattern: `"
                                + text.strip()
                                + ",`; to select every host, use `all`"));
            }
        }
    }
}
