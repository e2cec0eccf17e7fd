package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the differences that make a saved plan stale. Compares local files, service identities, and the {@link
 * ActSignature}s of acts that modify a host. Ignores descriptions, messages, checks, script text and host order.
 */
public final class PlanDifference {
    /** A comment that Rappel writes into the files it generates. Its wording differs between versions. */
    private static final Pattern GENERATED_COMMENT = Pattern.compile("(?m)^#.*\\brappel\\b.*\n");

    private final boolean legacy;
    private final boolean allowsLess;
    private final List<String> lines = new ArrayList<>();

    private PlanDifference(boolean legacy, boolean allowsLess) {
        this.legacy = legacy;
        this.allowsLess = allowsLess;
    }

    /**
     * Returns one line per difference; empty if approving {@code saved} also approves {@code now}.
     */
    public static List<String> of(Plan saved, Plan now, KnownSecrets secrets) {
        return compare(saved, now, secrets, false);
    }

    /** Like {@link #of}, but accepts that some approved acts are no longer needed, as after a run on the same hosts. */
    public static List<String> beyond(Plan approved, Plan now, KnownSecrets secrets) {
        return compare(approved, now, secrets, true);
    }

    private static List<String> compare(Plan saved, Plan now, KnownSecrets secrets, boolean allowsLess) {
        // Secrets are not saved, so compare both plans in their serialized form.
        PlanJson json = new PlanJson(secrets);
        Plan before = PlanJson.read(json.write(saved));
        Plan after = PlanJson.read(json.write(now));
        PlanDifference difference = new PlanDifference(saved.legacy(), allowsLess);
        difference.compareFiles(before, after);
        difference.compareIdentities(saved, now);
        difference.comparePlays(before.plays(), after.plays());
        return List.copyOf(difference.lines);
    }

    private void compareFiles(Plan saved, Plan now) {
        List<Plan.FileHash> unused = new ArrayList<>(saved.files());
        unused.removeAll(now.files());
        for (Plan.FileHash file : now.files()) {
            if (saved.files().contains(file)) {
                continue;
            }
            if (unused.removeIf(old -> old.path().equals(file.path()))) {
                lines.add(file.path() + " has changed");
            } else if (!unused.removeIf(old -> isMoved(old, file)
                    && now.files().stream().noneMatch(f -> f.path().equals(old.path())))) {
                lines.add(file.path() + " was not in use when the plan was created");
            }
        }
        if (!allowsLess) {
            unused.forEach(file -> lines.add(file.path() + " is no longer used"));
        }
    }

    /**
     * Whether this is the same file in another directory, such as a bundled playbook from another Rappel
     * installation.
     */
    private static boolean isMoved(Plan.FileHash old, Plan.FileHash file) {
        return old.sha256().equals(file.sha256())
                && Objects.equals(
                        Path.of(old.path()).getFileName(), Path.of(file.path()).getFileName());
    }

    private void compareIdentities(Plan saved, Plan now) {
        for (HostIdentity planned : saved.identities()) {
            now.identities().stream()
                    .filter(planned::isReplacedBy)
                    .forEach(current -> lines.add(planned.describeReplacement(current)));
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
            TaskPlan task = after.tasks().get(t);
            for (TaskPlan.HostPlan hostPlan : task.hostPlans()) {
                if (!isApproved(before, after, t, hostPlan)) {
                    lines.add(hostPlan.host() + ": \"" + task.title() + "\" would make different changes");
                }
            }
            if (before.tasks().get(t).hostPlans().size() != task.hostPlans().size()) {
                lines.add("\"" + task.title() + "\" applies to different hosts");
            }
        }
    }

    private boolean isApproved(PlayPlan before, PlayPlan after, int number, TaskPlan.HostPlan now) {
        TaskPlan saved = before.tasks().get(number);
        TaskPlan task = after.tasks().get(number);
        String host = now.host();
        List<Act> roleActs = task.hostPlans().stream()
                .flatMap(hostPlan -> acts(hostPlan.iterations()).stream())
                .filter(Act::followsRole)
                .toList();
        List<Act> needed = acts(now.iterations()).stream()
                .filter(act -> !RoleApproval.covers(before, saved, host, act))
                .toList();
        Predicate<List<PlannedOutcome>> approves = outcomes -> {
            if (!outcomes.isEmpty() && outcomes.stream().allMatch(PlannedOutcome.Later.class::isInstance)) {
                return true;
            }
            // Legacy plans do not mark the acts that follow a role.
            List<Act> planned = acts(outcomes).stream()
                    .filter(act -> !act.followsRole()
                            && roleActs.stream().noneMatch(role -> ActSignature.sameTarget(role, act)))
                    .toList();
            return (isLater(outcomes) || !isLater(now.iterations())) && areSame(planned, needed);
        };
        if (saved.on(host).isEmpty()) {
            // A run_once task runs on the first host of its batch, which may differ from the saved
            // plan's.
            return saved.hostPlans().stream().map(TaskPlan.HostPlan::iterations).anyMatch(approves);
        }
        if (approves.test(saved.iterations(host))) {
            return true;
        }
        List<PlannedOutcome> ofLastHost = RoleApproval.ofLastHost(before, saved);
        List<PlannedOutcome> ofLastHostNow = RoleApproval.ofLastHost(after, task);
        return !ofLastHost.isEmpty()
                && !ofLastHostNow.isEmpty()
                && (host.equals(after.hosts().getLast())
                        ? approves.test(ofLastHost)
                        : !before.hosts().getLast().equals(after.hosts().getLast()));
    }

    private static boolean isLater(List<PlannedOutcome> outcomes) {
        return outcomes.stream().anyMatch(PlannedOutcome.Later.class::isInstance);
    }

    /** Returns the changing acts by subject, because a module may find its subjects in any order. */
    private static List<Act> acts(List<PlannedOutcome> outcomes) {
        return outcomes.stream()
                .flatMap(outcome -> outcome.changingActs().stream())
                .sorted(Comparator.comparing(Act::subject))
                .toList();
    }

    private boolean areSame(List<Act> planned, List<Act> needed) {
        if (allowsLess) {
            List<Act> left = new ArrayList<>(planned);
            return needed.stream()
                    .allMatch(act -> left.stream()
                            .filter(one -> isSame(one, act))
                            .findFirst()
                            .map(left::remove)
                            .orElse(false));
        }
        return planned.size() == needed.size()
                && IntStream.range(0, planned.size()).allMatch(i -> isSame(planned.get(i), needed.get(i)));
    }

    private boolean isSame(Act planned, Act needed) {
        if (legacy) {
            // Packages and commands did not declare their disruptions then; now they are guarded.
            return ActSignature.sameTarget(planned, needed)
                    && withoutGeneratedComments(planned).equals(withoutGeneratedComments(needed))
                    && (planned.disrupts() == needed.disrupts()
                            || (needed.disrupts() && needed.kind() != Act.Kind.INTERRUPT));
        }
        return ActSignature.of(planned).equals(ActSignature.of(needed))
                && planned.place().equals(needed.place())
                && planned.disrupts() == needed.disrupts();
    }

    private static Optional<Act.Difference> withoutGeneratedComments(Act act) {
        return act.difference()
                .map(difference -> new Act.Difference(
                        withoutGeneratedComments(difference.before()), withoutGeneratedComments(difference.after())));
    }

    private static Value withoutGeneratedComments(Value content) {
        return content instanceof Value.Text(String text)
                ? new Value.Text(GENERATED_COMMENT.matcher(text).replaceAll(""))
                : content;
    }
}
