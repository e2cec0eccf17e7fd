package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Formats problems for a plan as a numbered list, with help lines that refer to the numbers. */
final class ProblemsText {
    private ProblemsText() {}

    /** Formats the problems as numbered lines; a single problem gets no number. */
    static String seen(List<ClusterProblem> all) {
        List<ClusterProblem> findings = ClusterProblem.merged(all);
        if (findings.size() == 1) {
            return findings.getFirst().who() + ": " + findings.getFirst().seen();
        }
        List<String> lines = new ArrayList<>();
        lines.add(findings.size() + " problems were found, and nothing was changed:");
        for (int i = 0; i < findings.size(); i++) {
            lines.add((i + 1) + ". " + findings.get(i).who() + ": "
                    + findings.get(i).seen());
        }
        return String.join("\n", lines);
    }

    /**
     * Formats each distinct help line once, with the numbers of the problems that it applies to.
     */
    static String help(List<ClusterProblem> all) {
        List<ClusterProblem> findings = ClusterProblem.merged(all);
        if (findings.size() == 1) {
            return findings.getFirst().help();
        }
        SequencedMap<String, List<String>> helps = new LinkedHashMap<>();
        for (int i = 0; i < findings.size(); i++) {
            if (!findings.get(i).help().isBlank()) {
                helps.computeIfAbsent(findings.get(i).help(), _ -> new ArrayList<>())
                        .add(String.valueOf(i + 1));
            }
        }
        return String.join(
                "\n",
                helps.entrySet().stream()
                        .map(e -> String.join(", ", e.getValue()) + ". " + e.getKey())
                        .toList());
    }
}
