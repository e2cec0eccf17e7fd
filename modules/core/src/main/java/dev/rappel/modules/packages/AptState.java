package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The state of a Debian host with respect to one {@code apt} task.
 *
 * @param request what is left to ask of apt-get
 * @param plan the simulation of that request
 * @param obsoleteFiles whether {@code autoclean} would delete anything
 * @param blocker why there is no valid simulation
 */
public record AptState(
        DpkgDatabase database,
        AptRequest request,
        PackagePlan plan,
        boolean obsoleteFiles,
        Optional<Change.Blocked<AptState>> blocker) {
    private static final PackagePlan NO_CHANGES = new PackagePlan(true, List.of(), Set.of());

    private static final Change.Blocked<AptState> OUTDATED = new Change.Blocked<>(
            "earlier tasks change what apt would do", "run those tasks first", Change.Lifted.BY_ACTS);

    /** Returns the state in which apt-get has nothing to do. */
    static AptState settled(DpkgDatabase database, AptRequest request) {
        return new AptState(database, request, NO_CHANGES, false, Optional.empty());
    }

    /** Returns the state in which the request cannot be met, unless earlier tasks change that. */
    static AptState blocked(DpkgDatabase database, AptRequest request, String why, String help) {
        return new AptState(
                database,
                request,
                NO_CHANGES,
                false,
                Optional.of(new Change.Blocked<>(why, help, Change.Lifted.BY_ACTS)));
    }

    /** Parses a simulation. */
    static AptState simulated(DpkgDatabase database, AptRequest request, ScriptResult reply) {
        PackagePlan plan;
        try {
            plan = PackagePlan.read(reply);
        } catch (Failure failure) {
            // An earlier task may add the repository or the package file.
            String why = String.join("\n", failure.why(), String.join("\n", failure.evidence()))
                    .strip();
            return blocked(database, request, why, failure.help());
        }
        List<PackagePlan.Changed> changes = new ArrayList<>(plan.changes());
        // A package that an interrupted installation left unconfigured has no `Inst` line.
        for (String name : request.named()) {
            database.find(name)
                    .filter(entry -> request.needsApt() && !entry.isInstalled() && !entry.isRemoved())
                    .filter(_ ->
                            changes.stream().noneMatch(change -> change.name().equals(name)))
                    .map(entry -> Optional.of(entry.version()))
                    .ifPresent(version -> changes.add(new PackagePlan.Changed(name, version, version)));
        }
        boolean obsoleteFiles = reply.out().lines().anyMatch(line -> line.startsWith("Del "));
        return new AptState(database, request, plan.with(changes), obsoleteFiles, Optional.empty());
    }

    /** Predicts the state after the acts of earlier tasks. */
    AptState after(List<Act> earlier, AptArguments args) {
        List<PackagePlan.Changed> made = earlier.stream()
                .flatMap(act -> act.effects(PlannedPackageChanges.class))
                .flatMap(effect -> effect.changes().stream())
                .toList();
        Set<String> marked = earlier.stream()
                .flatMap(act -> act.effects(AptEffect.MarkedManual.class))
                .flatMap(effect -> effect.names().stream())
                .collect(Collectors.toSet());
        boolean refreshed = AptEffect.LISTS_REFRESHED.isIn(earlier) || AptEffect.LISTS_CREATED.isIn(earlier);
        DpkgDatabase predicted = (refreshed ? database.afterRefresh() : database).after(made, marked);
        AptRequest left = AptRequest.of(args, predicted);
        if (!left.needsApt() && args.options().deb().isEmpty()) {
            return settled(predicted, left);
        }
        List<PackagePlan.Changed> changes = plan.changes().stream()
                .filter(change -> made.stream()
                        .noneMatch(other -> other.name().equals(change.name())
                                && other.after().equals(change.after())))
                .toList();
        boolean conflicts = !request.targets().containsAll(left.targets())
                || changes.stream()
                        .anyMatch(change ->
                                made.stream().anyMatch(other -> other.name().equals(change.name())))
                || (left.command().contains("autoremove") && !made.isEmpty());
        boolean simulatedOnOldLists = refreshed && database.hasLists() && !needsRefresh(args, database);
        boolean mayOfferMore = left.needsLists()
                && (AptEffect.SOURCES_CHANGED.isIn(earlier) || (simulatedOnOldLists && changes.isEmpty()));
        return new AptState(
                predicted,
                left,
                plan.with(changes).with(plan.units().after(earlier)),
                obsoleteFiles,
                conflicts || mayOfferMore ? Optional.of(OUTDATED) : blocker);
    }

    /** Whether the task asks for a refresh, and the lists are too old for it. */
    static boolean needsRefresh(AptArguments args, DpkgDatabase database) {
        return args.managesLists() && database.age() >= args.options().cacheValidTime();
    }

    /** Whether the host has no package lists and the task needs them. Ansible gets them when it installs python3-apt. */
    static boolean lacksLists(AptArguments args, DpkgDatabase database, AptRequest request) {
        return !database.hasLists()
                && args.selection().updateCache().orElse(true)
                && (request.needsLists() || args.options().deb().isPresent());
    }

    /** Returns the named packages that would still be marked as automatic after the simulated changes. */
    Set<String> toMarkManual() {
        return request.named().stream()
                .filter(name -> database.automatic().contains(name)
                        && database.find(name)
                                .filter(DpkgDatabase.Entry::isInstalled)
                                .isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
