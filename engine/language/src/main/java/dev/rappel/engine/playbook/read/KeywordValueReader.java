package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.value.NodeDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Reads the values of play and task keywords that cannot depend on the host. */
final class KeywordValueReader {
    private final DiagnosticCollector problems;
    private final HostIndependentValues shared;
    private final String insteadOfTemplate;

    /**
     * @param shared the variables available to templates
     */
    KeywordValueReader(HostIndependentValues shared, DiagnosticCollector problems) {
        this(shared, "use a literal value", problems);
    }

    private KeywordValueReader(HostIndependentValues shared, String insteadOfTemplate, DiagnosticCollector problems) {
        this.shared = shared;
        this.insteadOfTemplate = insteadOfTemplate;
        this.problems = problems;
    }

    /** Returns a reader that uses this help text when a template depends on the host. */
    KeywordValueReader insteadOfTemplate(String help) {
        return new KeywordValueReader(shared, help, problems);
    }

    private Optional<Value> decode(YamlNode node, ValueType type) {
        return filled(node).flatMap(n -> NodeDecoder.decode(n, type, problems));
    }

    /** Renders the node's template, reporting an error if it depends on the host. */
    Optional<YamlNode> filled(YamlNode node) {
        if (!TemplatedValueReader.holdsTemplate(node)) {
            return Optional.of(node);
        }
        if (node instanceof YamlNode.Scalar template) {
            Optional<String> text = shared.fill(template, new DiagnosticCollector());
            if (text.isPresent()) {
                return Optional.of(new YamlNode.Scalar(text.get(), YamlNode.Style.PLAIN, false, template.span()));
            }
        }
        problems.add(Diagnostic.error(
                        PlaybookErrorCode.NEEDS_TEMPLATE_FREE_TEXT,
                        "this `{{…}}` cannot be resolved here",
                        DiagnosticPhrases.begin(node))
                .note("only the play's `vars` and `-e` are available before hosts are selected")
                .help(insteadOfTemplate));
        return Optional.empty();
    }

    Optional<String> text(YamlNode node) {
        return decode(node, ValueType.Simple.TEXT)
                .map(v -> v instanceof Value.Text(String text) ? text : "")
                .filter(t -> !t.isEmpty());
    }

    /** Returns a play's title. A title whose template depends on the host is returned unrendered. */
    Optional<String> title(YamlNode node) {
        return node instanceof YamlNode.Scalar template && TemplatedValueReader.holdsTemplate(node)
                ? shared.fill(template, new DiagnosticCollector()).or(() -> Optional.of(template.text()))
                : text(node);
    }

    Optional<Boolean> flag(YamlNode node) {
        return decode(node, ValueType.Simple.BOOL).map(v -> v instanceof Value.Bool bool && bool.truth());
    }

    OptionalInt integer(YamlNode node, int min, int max) {
        Optional<Value> value = decode(node, ValueType.Simple.INT);
        if (value.isEmpty() || !(value.get() instanceof Value.Int number)) {
            return OptionalInt.empty();
        }
        if (number.number() < min || number.number() > max) {
            problems.add(Diagnostic.error(
                    PlaybookErrorCode.OUT_OF_RANGE, "the value must be between " + min + " and " + max, node.span()));
            return OptionalInt.empty();
        }
        return OptionalInt.of((int) number.number());
    }

    /** Reads a number of seconds, as in Ansible, or a duration with a unit. */
    Optional<Duration> seconds(YamlNode node) {
        Optional<YamlNode> filled = filled(node);
        if (filled.isPresent()
                && filled.get() instanceof YamlNode.Scalar scalar
                && scalar.text().matches("[0-9]{1,9}(\\.[0-9]{1,3})?")) {
            return Optional.of(Duration.ofMillis(Math.round(Double.parseDouble(scalar.text()) * 1000)));
        }
        return filled.flatMap(this::duration);
    }

    Optional<Duration> duration(YamlNode node) {
        return decode(node, ValueType.Simple.DURATION)
                .map(v -> v instanceof Value.Time time ? time.duration() : Duration.ZERO);
    }

    /** Reads tags as Ansible does: a list, a single string, or a comma-separated string. */
    Set<String> tags(YamlNode node) {
        Set<String> tags = new LinkedHashSet<>();
        for (YamlNode item : node instanceof YamlNode.Sequence list ? list.items() : List.of(node)) {
            text(item)
                    .ifPresent(text -> Arrays.stream(text.split(","))
                            .map(String::strip)
                            .filter(t -> !t.isEmpty())
                            .forEach(tags::add));
        }
        return tags;
    }

    /** Reads a list of strings or a single string. */
    List<YamlNode.Scalar> names(YamlNode node) {
        List<YamlNode.Scalar> names = new ArrayList<>();
        for (YamlNode item : node instanceof YamlNode.Sequence list ? list.items() : List.of(node)) {
            if (text(item).isPresent() && item instanceof YamlNode.Scalar scalar) {
                names.add(scalar);
            }
        }
        return names;
    }

    /** Reports an unknown keyword and suggests the closest match. */
    void unknown(PlaybookErrorCode code, String where, YamlNode.Scalar keyword, Collection<String> known) {
        Diagnostic unknown = Diagnostic.error(code, "`" + keyword + "` is not a keyword of " + where, keyword.span())
                .label("unknown keyword");
        Optional<String> question = DidYouMean.question(keyword.text(), known);
        problems.add(
                question.isPresent()
                        ? unknown.help(question.get())
                        : unknown.note("valid keywords: " + String.join(", ", known)));
    }

    /** Returns the elements of a keyword whose value is a list, a single element or null. */
    static List<YamlNode> elements(YamlNode.Mapping node, String keyword) {
        return node.entry(keyword)
                .map(YamlNode.Entry::value)
                .filter(value -> !YamlNodes.isNull(value))
                .map(value -> value instanceof YamlNode.Sequence list ? list.items() : List.of(value))
                .orElse(List.of());
    }
}
