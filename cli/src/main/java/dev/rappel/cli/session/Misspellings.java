package dev.rappel.cli.session;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.InputHazards;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the typing errors with which a run would do more or less than was meant, and still succeed. */
public final class Misspellings {
    private Misspellings() {}

    /**
     * Refuses a selection that would leave out what it was meant to include. That is no hazard, because the plan may be
     * empty, and because nothing is lost by deleting the name.
     */
    static void requireNoneIncluded(LoadedPlaybooks loaded, PlanRequest request) throws Failure {
        Set<String> known = loaded.playbooks().stream()
                .flatMap(playbook -> playbook.knownTags().stream())
                .collect(Collectors.toSet());
        for (String written : loaded.request().tags().only()) {
            Optional<String> meant =
                    isUnknownTag(written, loaded) ? DidYouMean.within(1, written, known) : Optional.empty();
            if (meant.isPresent()) {
                throw selectsNothing("--tags", written, meant.get());
            }
        }
        // The inventory of a fleet's cluster lacks the other clusters' hosts.
        if (request.cluster().isEmpty()) {
            requireNoneInLimit(request, loaded.requireInventory());
        }
    }

    public static void requireNoneInLimit(PlanRequest request, Inventory inventory) throws Failure {
        Optional<HostLimit> limit = request.limit().flatMap(text -> HostLimit.parse(text, new DiagnosticCollector()));
        List<HostPattern.Misspelling> names =
                limit.isEmpty() ? List.of() : limit.get().pattern().misspellings(HostPattern.Sign.ADD, inventory);
        if (!names.isEmpty()) {
            throw selectsNothing(
                    "-l", names.getFirst().written(), names.getFirst().meant());
        }
    }

    private static Failure selectsNothing(String option, String written, String meant) {
        return Failure.of(Failure.Kind.INVALID, "`%s` in %s selects nothing".formatted(written, option))
                .why("the run would leave out `" + meant + "`, and report success")
                .help("write `" + meant + "`, or delete `" + written + "`");
    }

    private static boolean isUnknownTag(String tag, LoadedPlaybooks loaded) {
        return !TagSelection.SPECIAL.contains(tag)
                && loaded.playbooks().stream()
                        .noneMatch(each -> each.knownTags().contains(tag));
    }

    static Notices in(Plan plan, PlaybookSession session) {
        if (!plan.hasPendingWork()) {
            return Notices.NONE;
        }
        Inventory inventory = session.inventory();
        List<Play> plays = session.plays();
        List<Hazard> hazards = new ArrayList<>(ofSkippedTags(plan, session));
        for (Diagnostic problem : session.loaded().problems().sorted()) {
            if (problem.code() == InventoryErrorCode.MISSPELLED_SETTING) {
                problem.span().flatMap(Misspellings::ofSetting).ifPresent(hazards::add);
            }
        }
        plan.request()
                .limit()
                .flatMap(limit -> HostLimit.parse(limit, new DiagnosticCollector()))
                .ifPresent(limit -> hazards.addAll(ofExclusions(limit.pattern(), plan.plays(), inventory)));
        for (PlayPlan planned : plan.plays()) {
            Play play = plays.get(planned.number());
            // The group that a play excludes may be one that an earlier task creates.
            if (play.selection().isEmpty() && play.pattern().contains("!")) {
                HostPattern.parse(play.pattern(), new DiagnosticCollector())
                        .ifPresent(pattern -> hazards.addAll(ofExclusions(pattern, List.of(planned), inventory)));
            }
        }
        return Notices.of(hazards);
    }

    /** Only the engine's own prefix is evidence. Other people's roles have variables that resemble those of a module. */
    private static Optional<Hazard> ofSetting(SourceSpan place) {
        String name = place.text();
        return ConnectionVariables.intendedSetting(name)
                .map(meant -> InputHazards.MISSPELLED_SETTING
                        .of("`%s` (%s) has no effect".formatted(name, place.at()))
                        .withRemedy("rename it to `" + meant + "`, or delete it")
                        .about(name));
    }

    private static List<Hazard> ofSkippedTags(Plan plan, PlaybookSession session) {
        List<Hazard> hazards = new ArrayList<>();
        for (String written : session.loaded().request().tags().skip()) {
            if (!isUnknownTag(written, session.loaded())) {
                continue;
            }
            DidYouMean.within(1, written, tagsOfChanges(plan, session.plays()))
                    .ifPresent(meant -> hazards.add(InputHazards.MISSPELLED_TAG
                            .of("no task has the tag `%s`, so those with `%s` would run".formatted(written, meant))
                            .withRemedy("write `" + meant + "`, or leave the tag out")
                            .about(written)));
        }
        return hazards;
    }

    private static Set<String> tagsOfChanges(Plan plan, List<Play> plays) {
        Set<String> tags = new HashSet<>();
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                if (!task.readOnly() && task.outcomes().anyMatch(PlannedOutcome::mayChange)) {
                    tags.addAll(
                            plays.get(play.number()).tasks().get(task.number()).tags());
                }
            }
        }
        return tags;
    }

    private static List<Hazard> ofExclusions(HostPattern pattern, List<PlayPlan> plays, Inventory inventory) {
        Set<String> changing =
                plays.stream().flatMap(play -> play.changingHosts().stream()).collect(Collectors.toSet());
        List<Hazard> hazards = new ArrayList<>();
        for (HostPattern.Misspelling exclusion : pattern.misspellings(HostPattern.Sign.NOT_IN, inventory)) {
            List<String> exposed = exclusion.hosts().stream()
                    .map(Host::name)
                    .filter(changing::contains)
                    .toList();
            if (!exposed.isEmpty()) {
                hazards.add(InputHazards.MISSPELLED_EXCLUSION
                        .of("`!%s` excludes nothing, so the run would change `%s`"
                                .formatted(exclusion.written(), exclusion.meant()))
                        .withRemedy("write `!" + exclusion.meant() + "`, or leave the name out")
                        .about(exclusion.written())
                        .on(exposed));
            }
        }
        return hazards;
    }
}
