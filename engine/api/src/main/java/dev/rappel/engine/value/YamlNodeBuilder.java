package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Builds nodes from parser events and enforces size limits. The depth limit bounds its recursion.
 */
final class YamlNodeBuilder {
    /** Aborts reading a document that exceeds a limit. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Diagnostic diagnostic;

        Refused(Diagnostic diagnostic) {
            super(diagnostic.title(), null, false, false);
            this.diagnostic = diagnostic;
        }

        Diagnostic diagnostic() {
            return diagnostic;
        }
    }

    /** The target of a YAML anchor. The node is null while it is still being built. */
    private record Anchored(SourceSpan span, @Nullable YamlNode node, long values) {}

    /** A node and its number of values, with aliases expanded. */
    private record Built(YamlNode node, long values) {}

    private final SourceText source;
    private final CodePointOffsets offsets;
    private final Parser parser;
    private final YamlReader.Dialect dialect;
    private final DiagnosticCollector problems;
    private Map<String, Anchored> anchors = new HashMap<>();
    private int aliases;
    private long values;
    private int reached;

    YamlNodeBuilder(
            SourceText source,
            CodePointOffsets offsets,
            Parser parser,
            YamlReader.Dialect dialect,
            DiagnosticCollector problems) {
        this.source = source;
        this.offsets = offsets;
        this.parser = parser;
        this.dialect = dialect;
        this.problems = problems;
    }

    Event peek() {
        return parser.peekEvent();
    }

    Event next() {
        Event event = parser.getEvent();
        reached = offsets.end(event);
        return event;
    }

    /** The end offset of the last event, used to locate errors that have no position. */
    int reached() {
        return reached;
    }

    YamlNode document() {
        anchors = new HashMap<>();
        return build(0, new SupportedYamlTags.Marks(false, false)).node;
    }

    private Built build(int depth, SupportedYamlTags.Marks outer) {
        Event event = next();
        return switch (event) {
            case AliasEvent alias -> alias(alias);
            case ScalarEvent scalar -> counted(scalar(scalar, outer), 1, scalar);
            case SequenceStartEvent start -> sequence(start, depth + 1, outer);
            case MappingStartEvent start -> mapping(start, depth + 1, outer);
            default -> throw new IllegalArgumentException("no value at " + event.getStartMark());
        };
    }

    private Built counted(YamlNode node, long own, NodeEvent event) {
        values += 1;
        checkValues(values, node.span());
        String anchor = event.getAnchor();
        if (anchor != null) {
            anchors.put(anchor, new Anchored(node.span(), node, own));
        }
        return new Built(node, own);
    }

    private void checkValues(long number, SourceSpan at) {
        if (number > YamlReader.MAX_VALUES) {
            throw refused(
                    YamlErrorCode.TOO_MANY_VALUES,
                    "more than " + YamlReader.MAX_VALUES + " values",
                    at,
                    "an aliased value is counted once per alias");
        }
    }

    private Refused refused(DiagnosticCode code, String title, SourceSpan at, String note) {
        SyntaxErrorMasking.hide(source);
        return new Refused(Diagnostic.error(code, title, at).note(note));
    }

    private Built alias(AliasEvent event) {
        SourceSpan span = offsets.span(source, event);
        Anchored target = anchors.get(event.getAnchor());
        YamlNode missing = new YamlNode.Scalar("", YamlNode.Style.PLAIN, false, span);
        if (target == null) {
            Diagnostic unknown = Diagnostic.error(
                            YamlErrorCode.UNKNOWN_ALIAS,
                            "no `&" + UntypedDecoder.shorten(event.getAnchor()) + "` is defined before this alias",
                            span)
                    .label("undefined alias");
            problems.add(DidYouMean.question(event.getAnchor(), anchors.keySet())
                    .map(unknown::help)
                    .orElse(unknown.help("if this is a string that begins with `*`, quote it: \"*"
                            + UntypedDecoder.shorten(event.getAnchor())
                            + "\"")));
            return new Built(missing, 1);
        }
        YamlNode node = target.node;
        if (node == null) {
            problems.add(Diagnostic.error(
                            YamlErrorCode.CONTAINS_ITSELF,
                            "`&" + UntypedDecoder.shorten(event.getAnchor()) + "` contains itself",
                            span)
                    .label("this alias is inside the value it refers to")
                    .related(target.span, "which begins here"));
            return new Built(missing, 1);
        }
        if (!(node instanceof YamlNode.Scalar) && ++aliases > dialect.aliases) {
            throw refused(
                    YamlErrorCode.TOO_MANY_ALIASES,
                    "more than " + dialect.aliases + " aliases",
                    span,
                    "the limit protects against documents that expand exponentially");
        }
        values += target.values;
        checkValues(values, span);
        return new Built(node, target.values);
    }

    private YamlNode.Scalar scalar(ScalarEvent event, SupportedYamlTags.Marks outer) {
        int start = contentStart(event, event.getTag() != null);
        Optional<String> decrypted = SupportedYamlTags.isVault(event.getTag())
                ? Vault.current().decryptValue(event.getValue())
                : Optional.empty();
        SupportedYamlTags.Marks marks = decrypted.isPresent()
                ? new SupportedYamlTags.Marks(true, true)
                : tag(event, event.getTag(), outer, true);
        YamlNode.Style style = switch (event.getScalarStyle()) {
            case SINGLE_QUOTED -> YamlNode.Style.SINGLE_QUOTED;
            case DOUBLE_QUOTED, JSON_SCALAR_STYLE -> YamlNode.Style.DOUBLE_QUOTED;
            case LITERAL -> YamlNode.Style.LITERAL;
            case FOLDED -> YamlNode.Style.FOLDED;
            case PLAIN -> YamlNode.Style.PLAIN;
        };
        int end = trimmed(start, offsets.end(event));
        if (style == YamlNode.Style.PLAIN && SupportedYamlTags.isText(event.getTag())) {
            style = YamlNode.Style.SINGLE_QUOTED;
        }
        SourceSpan span = source.span(start, end);
        if (marks.secret()) {
            source.hide(start, end);
        }
        if (event.getAnchor() != null && event.getValue().isEmpty() && start == end) {
            problems.add(Diagnostic.warning(
                            YamlErrorCode.EMPTY_ANCHOR,
                            "`&" + UntypedDecoder.shorten(event.getAnchor()) + "` has no value",
                            source.span(offsets.start(event), start))
                    .label("nothing follows this anchor, so the value is null")
                    .note("`&name` gives a name to the value after it")
                    .help("indent the value under it, remove the anchor, or quote it if it is a string: \"&"
                            + event.getAnchor()
                            + "\""));
        }
        if (style == YamlNode.Style.PLAIN) {
            NonBreakingSpaceCheck.afterColon(span).ifPresent(problems::add);
        }
        return new YamlNode.Scalar(decrypted.orElse(event.getValue()), style, marks.secret(), marks.verbatim(), span);
    }

    private SupportedYamlTags.Marks tag(
            NodeEvent event, @Nullable String tag, SupportedYamlTags.Marks outer, boolean scalar) {
        if (tag == null) {
            return outer;
        }
        int start = offsets.start(event);
        return SupportedYamlTags.read(source, start, contentStart(event, true), tag, scalar, outer, problems);
    }

    private Built sequence(SequenceStartEvent event, int depth, SupportedYamlTags.Marks outer) {
        int start = enter(event, event.getTag() != null, depth);
        SupportedYamlTags.Marks marks = tag(event, event.getTag(), outer, false);
        List<YamlNode> items = new ArrayList<>();
        long own = 1;
        while (!peek().is(Event.ID.SequenceEnd)) {
            Built item = build(depth, marks);
            items.add(item.node);
            own += item.values;
        }
        int end = end(next(), event.isFlow(), start);
        return counted(new YamlNode.Sequence(items, source.span(start, end)), own, event);
    }

    private Built mapping(MappingStartEvent event, int depth, SupportedYamlTags.Marks outer) {
        int start = enter(event, event.getTag() != null, depth);
        SupportedYamlTags.Marks marks = tag(event, event.getTag(), outer, false);
        YamlMappingBuilder entries = new YamlMappingBuilder(dialect, problems);
        long own = 1;
        while (!peek().is(Event.ID.MappingEnd)) {
            boolean plain = peek() instanceof ScalarEvent key && key.isPlain();
            int before = problems.size();
            Built key = build(depth, new SupportedYamlTags.Marks(false, marks.verbatim()));
            Built value = build(depth, marks);
            own += key.values + value.values;
            boolean template = isTemplate(start) && event.isFlow();
            if (!template) {
                entries.add(key.node, plain, value.node, problems.size() > before);
            }
        }
        int end = end(next(), event.isFlow(), start);
        SourceSpan span = source.span(start, end);
        if (event.isFlow() && isTemplate(start)) {
            problems.add(YamlErrorExplainer.unquotedTemplate(source, span));
            YamlNode text = new YamlNode.Scalar(span.text(), YamlNode.Style.DOUBLE_QUOTED, marks.secret(), true, span);
            return counted(text, own, event);
        }
        return counted(new YamlNode.Mapping(entries.entries(), span), own, event);
    }

    private boolean isTemplate(int start) {
        return source.text().startsWith("{{", start);
    }

    private int enter(NodeEvent event, boolean tagged, int depth) {
        int start = contentStart(event, tagged);
        if (depth > YamlReader.MAX_DEPTH) {
            throw refused(
                    YamlErrorCode.TOO_DEEP,
                    "nested deeper than " + YamlReader.MAX_DEPTH + " levels",
                    source.span(start, start),
                    "the file may come from a broken or malicious generator");
        }
        if (event.getAnchor() != null) {
            anchors.put(event.getAnchor(), new Anchored(source.span(start, start), null, 0));
        }
        return start;
    }

    /**
     * Returns the end offset of a collection. A flow collection ends at its closing bracket, and a block collection
     * ends where its last value ends.
     */
    private int end(Event last, boolean flow, int start) {
        return flow ? Math.max(start, offsets.end(last)) : trimmed(start, Math.max(start, offsets.start(last)));
    }

    /** Returns the end offset without the trailing whitespace that the parser includes. */
    private int trimmed(int start, int end) {
        int last = end;
        while (last > start && Character.isWhitespace(source.text().charAt(last - 1))) {
            last--;
        }
        return last;
    }

    /** Returns the start of the value, after its anchor and tag. */
    private int contentStart(NodeEvent event, boolean tagged) {
        int at = offsets.start(event);
        if (event.getAnchor() == null && !tagged) {
            return at;
        }
        String text = source.text();
        int limit = event instanceof ScalarEvent ? offsets.end(event) : text.length();
        while (at < limit && (text.charAt(at) == '&' || text.charAt(at) == '!')) {
            while (at < limit && !isGap(text.charAt(at))) {
                at++;
            }
            at = skipBlank(text, at, limit);
        }
        return Math.min(at, limit);
    }

    private static boolean isGap(char c) {
        return Character.isWhitespace(c) || c == ',' || c == ']' || c == '}';
    }

    private static int skipBlank(String text, int from, int limit) {
        int at = from;
        while (at < limit) {
            if (text.charAt(at) == '#' && Character.isWhitespace(text.charAt(at - 1))) {
                while (at < limit && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
                    at++;
                }
            } else if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else {
                break;
            }
        }
        return at;
    }
}
