package dev.rappel.engine.report;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders hazards: each kind once, with its hosts, its evidence and its remedy. */
final class HazardText {
    private final List<Hazard> hazards;

    private HazardText(List<Hazard> hazards) {
        this.hazards = hazards;
    }

    /** Groups the hazards that have the same kind and acceptance. */
    static List<HazardText> of(List<Hazard> hazards) {
        record Key(String name, Optional<String> acceptance) {}
        Map<Key, List<Hazard>> groups = hazards.stream()
                .collect(Collectors.groupingBy(
                        hazard -> new Key(hazard.name(), hazard.acceptance()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream().map(HazardText::new).toList();
    }

    String name() {
        return hazards.getFirst().name();
    }

    Optional<String> acceptance() {
        return hazards.getFirst().acceptance();
    }

    String hosts() {
        return HostNameRanges.brief(hazards.stream()
                .flatMap(hazard -> hazard.hosts().stream())
                .distinct()
                .toList());
    }

    String why() {
        boolean sameHosts = hazards.stream().map(Hazard::hosts).distinct().count() == 1;
        return hazards.stream()
                .map(hazard -> sameHosts ? hazard.text() : hazard.line())
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    String help() {
        String remedies = hazards.stream().map(Hazard::remedy).distinct().collect(Collectors.joining("\n"));
        return hazards.getFirst().withRemedy(remedies).help();
    }

    String summary() {
        return hosts().isEmpty() ? "hazard " + name() : hosts() + ": hazard " + name();
    }

    List<String> lines(OutputSanitizer style) {
        String mark = acceptance().isEmpty() ? style.paint(TextStyle.ERROR, "x") : style.paint(TextStyle.WARNING, "!");
        String heading = style.paint(TextStyle.BOLD, name())
                + style.text(hosts().isEmpty() ? "" : "  on " + hosts())
                + acceptance().map(by -> style.text("  accepted with " + by)).orElse("");
        List<String> lines = new ArrayList<>(style.wrap(0, "  " + mark + " ", heading));
        lines.addAll(BlockedPlanText.explanation(style, why(), acceptance().isEmpty() ? help() : ""));
        return lines;
    }
}
