package dev.rappel.engine.plan.saved;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/**
 * Finds the differences that make a saved plan stale. Compares local files and service identities, and checks the acts
 * of the new plan against the {@link Allowance}s of the saved one. Ignores descriptions, messages, checks, script text
 * and host order.
 */
public final class PlanDifference {
    private final boolean allowsLess;
    private final boolean duringRun;
    private final List<String> lines = new ArrayList<>();

    private PlanDifference(boolean allowsLess, boolean duringRun) {
        this.allowsLess = allowsLess;
        this.duringRun = duringRun;
    }

    /**
     * Returns one line per difference; empty if approving {@code saved} also approves {@code now}.
     */
    public static List<String> of(Plan saved, Plan now, KnownSecrets secrets) {
        return new PlanDifference(false, false).compare(saved, now, secrets);
    }

    /** Like {@link #of}, but accepts that some approved acts are no longer needed, as after a run on the same hosts. */
    public static List<String> beyond(Plan approved, Plan now, KnownSecrets secrets) {
        return new PlanDifference(true, false).compare(approved, now, secrets);
    }

    /** Like {@link #beyond}, once the run of another plan may have generated local files that both use. */
    public static List<String> duringRun(Plan approved, Plan now, KnownSecrets secrets) {
        return new PlanDifference(true, true).compare(approved, now, secrets);
    }

    /** Returns the input files that both plans use, and whose content differs. */
    public static List<String> editedFiles(Plan earlier, Plan now, KnownSecrets secrets) {
        return new FileDifference(earlier, now, secrets::unseal, secrets.key()).edited();
    }

    private List<String> compare(Plan saved, Plan now, KnownSecrets secrets) {
        JsonNode sealed = new PlanJson(secrets.sealing()).write(saved);
        // A plan without any mark has the content itself, as older versions saved it.
        boolean hasMarks = sealed.findValue(PrivateContentJson.FIELD) != null;
        // Sealing the new plan makes the values in its diffs known, which restores those in the saved one.
        JsonNode current = new PlanJson(secrets.sealing(), !hasMarks).write(now);
        JsonNode stored = ValueJson.unseal(sealed, secrets);
        SecretDigests.hideHashes(now.files(), stored); // Older versions stored them.
        KnownSecrets masking = maskingFor(saved, stored, secrets);
        PlanJson json = new PlanJson(masking, !hasMarks);
        Plan before = PlanJson.read(json.write(PlanJson.read(stored)));
        // Older versions stored the content of tasks with `diff: false`, and the newer ones only its digest.
        boolean hasDigests = hasMarks || stored.findValue(PrivateContentJson.HIDDEN_BY_REQUEST) != null;
        Plan after = PlanJson.read(json.write(hasDigests ? PlanJson.read(ValueJson.unseal(current, secrets)) : now));
        compareFiles(saved, now, path -> masking.mask(secrets.unseal(path)), secrets.key());
        compareAnsibleCore(saved, now);
        compareIdentities(saved, now);
        if (saved.unrecorded().contains(Plan.Unrecorded.ACT_DETAILS)) {
            comparePlays(
                    OlderPlans.reduce(before.plays(), after.plays()), OlderPlans.reduce(after.plays(), after.plays()));
        } else {
            comparePlays(before.plays(), after.plays());
        }
        return List.copyOf(lines);
    }

    /** Returns a view that masks what the saved plan cannot tell, so that both plans compare equal there. */
    private static KnownSecrets maskingFor(Plan saved, JsonNode stored, KnownSecrets secrets) {
        if (secrets.hasForeignSeal(stored.toString())) {
            return secrets;
        }
        // Older versions masked secrets in host names too.
        boolean maskedHosts = saved.plays().stream()
                .flatMap(play -> play.hosts().stream())
                .anyMatch(host -> host.contains(SecretMasker.MASK));
        return maskedHosts ? secrets.withoutPublicNames() : secrets.declaredOnly();
    }

    /** A plan of an older version lacks the indirect files, and may have some that the play itself writes. */
    private void compareFiles(Plan saved, Plan now, UnaryOperator<String> masking, DigestKey key) {
        boolean lacksFiles = saved.unrecorded().contains(Plan.Unrecorded.INDIRECT_FILES);
        lines.addAll(new FileDifference(saved, now, masking, key)
                .find(
                        file -> duringRun && file.use() == Plan.FileHash.Use.AFTER_COMMAND,
                        file -> lacksFiles && file.use() != Plan.FileHash.Use.DIRECT,
                        file -> !file.guard() && (allowsLess || (lacksFiles && isUnchanged(file)))));
    }

    private static boolean isUnchanged(Plan.FileHash file) {
        try {
            return LocalFileDigest.of(Path.of(file.path())).equals(file.sha256());
        } catch (IOException | InvalidPathException gone) {
            return false;
        }
    }

    private void compareAnsibleCore(Plan saved, Plan now) {
        saved.ansibleCore()
                .ifPresent(planned -> now.ansibleCore()
                        .filter(installed -> !installed.equals(planned))
                        .ifPresent(installed -> lines.add("ansible-core is now " + installed + ", not " + planned)));
    }

    private void compareIdentities(Plan saved, Plan now) {
        now.binding().inferredAssignments().forEach((assignment, hosts) -> {
            if (!saved.binding()
                    .inferredAssignments()
                    .getOrDefault(assignment, List.of())
                    .containsAll(hosts)) {
                lines.add(assignment + " is now found on " + String.join(", ", hosts));
            }
        });
        for (HostIdentity planned : saved.identities()) {
            now.identities().stream()
                    .filter(planned::isReplacedBy)
                    .forEach(current -> lines.add(planned.describeReplacement(current)));
            now.identities().stream()
                    .filter(planned::isOnOtherMachine)
                    .forEach(current -> lines.add(planned.describeOtherMachine(current)));
        }
        boolean outage = now.outcomes()
                .flatMap(outcome -> outcome.changingActs().stream())
                .anyMatch(Act::causesOutage);
        if (outage) {
            // An outage needs positive evidence that it hits the cluster that was approved.
            now.identities().stream()
                    .map(HostIdentity::identity)
                    .filter(ServiceIdentity::serving)
                    .filter(current -> saved.identities().stream()
                            .noneMatch(planned -> planned.identity().id().equals(current.id())
                                    || now.identities().stream().anyMatch(planned::isReplacedBy)))
                    .distinct()
                    .forEach(current ->
                            lines.add("%s cluster %s is serving requests, but its ID is not recorded in the plan"
                                    .formatted(current.service(), current.id())));
        }
    }

    private void comparePlays(List<PlayPlan> saved, List<PlayPlan> now) {
        if (saved.size() != now.size()) {
            lines.add("the playbook has a different number of plays");
            return;
        }
        for (int i = 0; i < now.size(); i++) {
            comparePlay(saved.get(i), now.get(i));
        }
    }

    private void comparePlay(PlayPlan before, PlayPlan after) {
        String play = "play \"" + after.title() + "\"";
        if (!Set.copyOf(before.hosts()).equals(Set.copyOf(after.hosts()))) {
            lines.add(play + " has different hosts");
            return;
        }
        if (before.tasks().size() != after.tasks().size()) {
            lines.add(play + " has different tasks");
            return;
        }
        if (after.allowsOutage() && !before.allowsOutage()) {
            lines.add(play + " now allows an outage");
        }
        for (GuardedCluster cluster : after.clusters()) {
            List<String> approved = before.clusters().stream()
                    .filter(c ->
                            c.service().equals(cluster.service()) && !Collections.disjoint(c.hosts(), cluster.hosts()))
                    .flatMap(c -> c.id().stream())
                    .toList();
            if (!approved.isEmpty() && cluster.id().filter(approved::contains).isEmpty()) {
                lines.add("%s was planned for %s cluster %s, but now interrupts %s"
                        .formatted(
                                play,
                                cluster.service(),
                                String.join(", ", approved),
                                cluster.id().map(id -> "cluster " + id).orElse("a cluster that cannot be identified")));
            }
        }
        for (int t = 0; t < after.tasks().size(); t++) {
            compareTask(before, after, t);
        }
    }

    private void compareTask(PlayPlan before, PlayPlan after, int number) {
        TaskPlan saved = before.tasks().get(number);
        TaskPlan task = after.tasks().get(number);
        Optional<TaskPlan.HostPlan> formerRole = before.lastHostOnly(saved)
                .filter(last -> after.lastHostOnly(task)
                        .filter(lastNow -> !lastNow.host().equals(last.host()))
                        .isPresent());
        for (TaskPlan.HostPlan now : task.hostPlans()) {
            // A run_once task runs on the first host of its batch, which may differ from the saved plan's.
            List<TaskPlan.HostPlan> counterparts =
                    saved.on(now.host()).map(List::of).orElse(saved.hostPlans());
            boolean approved = counterparts.stream().anyMatch(planned -> approves(planned, now))
                    || formerRole
                            .filter(last -> !now.host().equals(after.hosts().getLast()) || approves(last, now))
                            .isPresent();
            String subject = now.host() + ": \"" + task.title() + "\"";
            if (!approved) {
                lines.add(subject + " would make different changes");
            } else if (formerRole.isEmpty()) {
                unnamedRemovals(saved, now)
                        .forEach(name -> lines.add(subject + " may remove " + name + ", which the plan does not name"));
            }
        }
        if (saved.hostPlans().size() != task.hostPlans().size()) {
            lines.add("\"" + task.title() + "\" applies to different hosts");
        }
    }

    private boolean approves(TaskPlan.HostPlan saved, TaskPlan.HostPlan now) {
        if (!saved.allowance()
                .unapproved(now.changingActs().toList(), Evidence.BEFORE_RUN)
                .isEmpty()) {
            return false;
        }
        return saved.isKnownLater()
                || (laterCount(now) <= laterCount(saved) && (allowsLess || actCount(now) == actCount(saved)));
    }

    private static long laterCount(TaskPlan.HostPlan host) {
        return host.iterations().stream()
                .filter(PlannedOutcome.Later.class::isInstance)
                .count();
    }

    private static long actCount(TaskPlan.HostPlan host) {
        return host.changingActs()
                .filter(act -> !act.followsRole() && !act.isPrecaution())
                .count();
    }

    private static List<String> unnamedRemovals(TaskPlan saved, TaskPlan.HostPlan now) {
        List<String> unnamed = new ArrayList<>(now.allowance().removals());
        Allowance approved = saved.allowanceOn(now.host());
        if (approved.permits().contains(PlanMigration.ANY_REMOVAL)
                || approved.scopes(PermitScope.Anything.class).findAny().isPresent()) {
            return List.of();
        }
        unnamed.removeAll(approved.removals());
        return Collections.unmodifiableList(unnamed);
    }
}
