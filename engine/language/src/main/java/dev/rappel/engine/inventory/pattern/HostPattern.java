package dev.rappel.engine.inventory.pattern;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;

/**
 * A host pattern: host and group names joined by {@code :} or {@code ,}. {@code &name} intersects
 * and {@code !name} excludes. A part may be a glob ({@code web*}) or a regular expression ({@code
 * ~web\d+}), or have a subscript ({@code web[0]}, {@code web[-1]}, or the inclusive {@code
 * web[0:2]}).
 *
 * <p>Intersections and exclusions apply last, wherever they appear. The order of the other parts
 * determines the order of the hosts.
 *
 * @param text the pattern as written
 */
public record HostPattern(String text, List<Part> parts) {

    /** The effect of a part on the selection. */
    public enum Sign {
        ADD,
        ALSO_IN,
        NOT_IN
    }

    /** The names that a part selects. */
    public sealed interface Names {
        record Exactly(String name) implements Names {}

        record Like(String glob) implements Names {}

        record Matching(String regex) implements Names {}
    }

    /**
     * A zero-based subscript into the hosts that a part matches. Negative indexes count from the
     * end.
     *
     * @param last the inclusive end, or empty for an open range
     * @param one whether this is a single index, which must be in range
     */
    public record Positions(int first, Optional<Integer> last, boolean one) {}

    /**
     * One part of a pattern.
     *
     * @param text the part without its sign and subscript
     * @param span its source location
     */
    public record Part(Sign sign, String text, Names names, Optional<Positions> positions, SourceSpan span) {}

    /** The maximum length of a pattern, far beyond any written by hand. */
    static final int MAX_LENGTH = 10_000;

    public HostPattern {
        parts = List.copyOf(parts);
    }

    /** Parses a pattern and reports its errors. */
    public static Optional<HostPattern> parse(String text, TextPositions positions, DiagnosticCollector problems) {
        return new HostPatternReader(text, positions, problems).read();
    }

    /** Parses a pattern that does not come from a file, such as a command-line argument. */
    public static Optional<HostPattern> parse(String text, DiagnosticCollector problems) {
        return parse(text, TextPositions.of(new SourceText("pattern", text)), problems);
    }

    /** Returns the pattern that matches all hosts. */
    public static HostPattern all() {
        SourceSpan span = new SourceText("pattern", HostGroup.ALL).all();
        return new HostPattern(
                HostGroup.ALL,
                List.of(new Part(Sign.ADD, HostGroup.ALL, new Names.Exactly(HostGroup.ALL), Optional.empty(), span)));
    }

    /**
     * Returns the matching hosts in pattern order. An unknown name is a warning if other parts
     * match some host, and an error otherwise.
     */
    public List<Host> select(Inventory inventory, DiagnosticCollector problems) {
        return new HostSelector(inventory, problems, false).select(this, Optional.empty());
    }

    /** Like {@link #select}, for a play that may have no hosts. A name that matches nothing is a warning of one line. */
    public List<Host> selectAny(Inventory inventory, DiagnosticCollector problems) {
        DiagnosticCollector found = new DiagnosticCollector();
        List<Host> hosts = new HostSelector(inventory, found, true).select(this, Optional.empty());
        found.sorted().forEach(problem -> problems.add(problem.asWarning()));
        return hosts;
    }

    /** Returns the hosts that match both this pattern and the limit. */
    public List<Host> select(Inventory inventory, HostLimit limit, DiagnosticCollector problems) {
        return new HostSelector(inventory, problems, false).select(this, Optional.of(limit.pattern()));
    }

    /** Like {@link #select}, for a caller that reports no problems. */
    public List<Host> matching(Inventory inventory, Optional<HostLimit> limit) {
        return new HostSelector(inventory, new DiagnosticCollector(), false)
                .matching(this, limit.map(HostLimit::pattern));
    }

    /** A name that matches nothing, with the host or group that it resembles. */
    public record Misspelling(String written, String meant, List<Host> hosts) {}

    public List<Misspelling> misspellings(Sign sign, Inventory inventory) {
        return new HostSelector(inventory, new DiagnosticCollector(), false).misspellings(sign, this);
    }

    @Override
    public String toString() {
        return text;
    }
}
