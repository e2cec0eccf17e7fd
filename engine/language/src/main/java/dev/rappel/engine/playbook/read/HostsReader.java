package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.ScalarPositions;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a play's {@code hosts} and selects the matching hosts. */
record HostsReader(
        PlaybookContext request,
        Optional<Inventory> inventory,
        HostIndependentValues shared,
        DiagnosticCollector problems) {

    /**
     * The result of selecting a play's hosts.
     *
     * @param pattern the host pattern, or empty if it is invalid or missing
     * @param hosts the selected hosts
     * @param leftOut the diagnostic to report if {@code --limit} excludes every host; such a play is skipped as long
     *     as another play has hosts
     */
    record Selected(Optional<String> pattern, List<Host> hosts, Optional<Diagnostic> leftOut) {
        static final Selected NONE = new Selected(Optional.empty(), List.of());

        Selected(Optional<String> pattern, List<Host> hosts) {
            this(pattern, hosts, Optional.empty());
        }
    }

    Selected read(YamlNode.Mapping node, SourceSpan begin) {
        Optional<YamlNode.Entry> entry = node.entry("hosts");
        if (entry.isEmpty() || YamlNodes.isNull(entry.get().value())) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.PLAY_WITHOUT_HOSTS,
                            "this play has no `hosts`",
                            entry.map(e -> e.key().span()).orElse(begin))
                    .help("add `hosts: PATTERN`, or `hosts: all`"));
            return Selected.NONE;
        }
        return switch (entry.get().value()) {
            case YamlNode.Scalar scalar -> pattern(scalar);
            case YamlNode.Sequence list -> list(list);
            case YamlNode.Mapping mapping -> {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.PLAY_WITHOUT_HOSTS,
                                "`hosts` must be a pattern or a list of patterns",
                                DiagnosticPhrases.begin(mapping))
                        .label("this is a mapping"));
                yield Selected.NONE;
            }
        };
    }

    private Selected list(YamlNode.Sequence list) {
        List<HostPattern.Part> parts = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        boolean whole = true;
        for (YamlNode item : list.items()) {
            Optional<HostPattern> pattern = item instanceof YamlNode.Scalar scalar ? parse(scalar) : Optional.empty();
            if (!(item instanceof YamlNode.Scalar)) {
                problems.add(DiagnosticPhrases.wrongKind(
                        PlaybookErrorCode.PLAY_WITHOUT_HOSTS, "a host pattern must be a string", item));
            }
            pattern.ifPresent(p -> {
                parts.addAll(p.parts());
                texts.add(p.text());
            });
            whole &= pattern.isPresent();
        }
        return whole && !parts.isEmpty() ? select(new HostPattern(String.join(",", texts), parts)) : Selected.NONE;
    }

    private Selected pattern(YamlNode.Scalar scalar) {
        return parse(scalar).map(this::select).orElse(Selected.NONE);
    }

    private Optional<HostPattern> parse(YamlNode.Scalar scalar) {
        if (!TemplatedValueReader.holdsTemplate(scalar)) {
            TextPositions places = (from, to) -> ScalarPositions.within(scalar, from, to);
            return HostPattern.parse(scalar.text(), places, problems);
        }
        // The pattern cannot depend on host variables.
        return shared.fill(scalar, problems)
                .flatMap(text -> HostPattern.parse(text, TextPositions.whole(scalar.span()), problems));
    }

    private Selected select(HostPattern pattern) {
        Optional<String> text = Optional.of(pattern.text());
        if (inventory.isEmpty()) {
            return new Selected(text, List.of());
        }
        if (request.limit().isEmpty()) {
            return new Selected(text, pattern.select(inventory.get(), problems));
        }
        DiagnosticCollector found = new DiagnosticCollector();
        List<Host> hosts = pattern.select(inventory.get(), request.limit().get(), found);
        List<Diagnostic> diagnostics = found.sorted();
        boolean leftOut = hosts.isEmpty()
                && diagnostics.size() == 1
                && diagnostics.getFirst().code() == InventoryErrorCode.NOTHING_SELECTED
                && !pattern.matching(inventory.get(), Optional.empty()).isEmpty();
        if (leftOut) {
            return new Selected(text, hosts, Optional.of(diagnostics.getFirst()));
        }
        diagnostics.forEach(problems::add);
        return new Selected(text, hosts);
    }
}
