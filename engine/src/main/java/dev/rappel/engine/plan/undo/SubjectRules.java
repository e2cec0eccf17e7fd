package dev.rappel.engine.plan.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.HostRecord.State;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Finding;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.text.KnownSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what becomes of each path, package and account of one machine, from its {@link MachineStates}.
 *
 * <ol>
 *   <li>A subject is reverted only if it is as the run left it. The run's own commands count as the run.
 *   <li>One that is already as before needs nothing.
 *   <li>Something new that holds other data stays, unless something else must take its place.
 *   <li>Any other difference is a conflict, and so is removing what something else now needs.
 * </ol>
 */
final class SubjectRules {
    /** What becomes of a subject. */
    enum Action {
        REVERT,
        /** Its present state is saved, and it is reverted. */
        OVERWRITE,
        /** It is as before already. */
        NOTHING,
        /** Its undo steps run, and are expected to leave it in place. */
        KEEP,
        /** It can never be restored. */
        GIVE_UP,
        /** It is left alone, and a later {@code undo} can still revert it. */
        SKIP,
        CONFLICT,
        /** A conflict that only {@code --skip} resolves. */
        OBSTACLE
    }

    /** @param why completes a sentence that begins with the subject */
    record Decision(Action action, String why) {
        static final Decision REVERT = new Decision(Action.REVERT, "");
    }

    static final String SECRET_DELETED =
            "cannot be restored: its backup held a secret, and was deleted at the end of the run";

    private static final List<String> PERMISSIONS = List.of("mode", "owner");
    private static final List<String> ATTRIBUTES =
            List.of("type", "mode", "owner", "content", "target", "account", "password", "version");

    private final MachineStates states;
    private final UndoOptions options;

    /** The reversible changes of each subject, oldest first. */
    private final SequencedMap<String, List<Entry>> chains = new LinkedHashMap<>();

    /** The directories that a change has affected with everything in them. */
    private final Set<String> trees = new HashSet<>();

    private final Map<String, Decision> decisions = new HashMap<>();

    SubjectRules(MachineStates states, UndoOptions options) {
        this.states = states;
        this.options = options;
        for (Entry change : states.changes()) {
            if (change.undo() instanceof Undo.Steps) {
                subjects(change)
                        .forEach(subject -> chains.computeIfAbsent(subject, _ -> new ArrayList<>())
                                .add(change));
                states.findings(change).stream()
                        .map(Finding::subject)
                        .filter(subject -> subject.endsWith("/"))
                        .map(Subjects::withoutSlash)
                        .forEach(trees::add);
            }
        }
    }

    List<String> subjects(Entry change) {
        return Stream.concat(
                        Subjects.of(change).stream(),
                        states.findings(change).stream().map(Finding::subject))
                .map(Subjects::withoutSlash)
                .distinct()
                .toList();
    }

    Decision decision(String subject) {
        return decisions.getOrDefault(subject, Decision.REVERT);
    }

    /** A conflict counts, because {@code --overwrite} reverts it. */
    private boolean mayBeReverted(String subject) {
        return Set.of(Action.REVERT, Action.OVERWRITE, Action.CONFLICT)
                .contains(decision(subject).action());
    }

    /** Whether this is the newest change of a subject. */
    boolean isLast(Entry change, String subject) {
        return chain(subject).getLast().id() == change.id();
    }

    boolean hasSeveralChanges(String subject) {
        return chain(subject).size() > 1;
    }

    private List<Entry> chain(String subject) {
        return Objects.requireNonNull(chains.get(subject));
    }

    /**
     * Applies the rules of an {@code undo}. A rollback has none for these subjects: it saves what it replaces.
     *
     * @param rewritten whether a service writes its role into its files. A difference is then not the run's own work,
     *     and a backup from before it could bring back an old leader
     */
    void decide(Set<Long> drifted, boolean rewritten, KnownSecrets secrets) {
        Set<String> modified = modified(drifted, secrets);
        List<String> skipped = chains.keySet().stream().filter(options::skips).toList();
        for (String subject : chains.keySet()) {
            Decision decision = skipped.stream().anyMatch(other -> isTiedTo(subject, other))
                    ? new Decision(Action.SKIP, "is skipped")
                    : decide(subject, modified.contains(subject), rewritten);
            boolean forced = options.overwrites(subject)
                    && (decision.action() == Action.CONFLICT
                            || (decision.action() == Action.KEEP && !isDirectory(subject)));
            decisions.put(subject, forced ? new Decision(Action.OVERWRITE, decision.why()) : decision);
        }
        // Children first.
        chains.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .forEach(subject -> {
                    if (decision(subject).action() == Action.REVERT
                            && isNew(subject)
                            && hasOtherContent(subject)
                            && !trees.contains(subject)) {
                        decisions.put(subject, new Decision(Action.KEEP, "has gained content"));
                    }
                });
    }

    /** A directory that was created, removed or changed as a whole cannot be reverted apart from its contents. */
    private boolean isTiedTo(String subject, String skipped) {
        return subject.equals(skipped)
                || (subject.startsWith(skipped + "/") && (trees.contains(skipped) || isNew(skipped)))
                || (skipped.startsWith(subject + "/") && trees.contains(subject));
    }

    /** Returns the subjects that differ from what a change has written, unless a newer change explains that. */
    private Set<String> modified(Set<Long> drifted, KnownSecrets secrets) {
        Set<String> modified = new HashSet<>();
        Set<String> newer = new HashSet<>();
        for (Entry change : states.changes().reversed()) {
            if (change.state().hasReached(Entry.State.RESTORED)) {
                found(change, Status.REVERTED).forEach(newer::add);
            } else if (change.undo() instanceof Undo.Steps) {
                State left = states.at(Moment.AFTER, SubjectQuery.inspection(change));
                (drifted.contains(change.id()) ? Subjects.of(change).stream() : found(change, Status.MODIFIED))
                        .filter(subject -> (left.isKnown() && subject.endsWith("/") && !states.isReverting())
                                ? !left.equals(SubjectQuery.digest(change, states.inspections(change), secrets))
                                : newer.stream().noneMatch(other -> UndoInspection.alters(other, subject)))
                        .forEach(subject -> modified.add(Subjects.withoutSlash(subject)));
                newer.addAll(Subjects.of(change));
                states.findings(change).forEach(finding -> newer.add(finding.subject()));
            }
        }
        return modified;
    }

    private Stream<String> found(Entry change, Status status) {
        return states.findings(change).stream()
                .filter(finding -> finding.status() == status)
                .map(Finding::subject);
    }

    private boolean has(Entry change, String subject, Status status) {
        return found(change, status).map(Subjects::withoutSlash).anyMatch(subject::equals);
    }

    private Decision decide(String subject, boolean modified, boolean rewritten) {
        List<Entry> pending = chain(subject).stream()
                .filter(change -> !change.state().hasReached(Entry.State.RESTORED))
                .toList();
        if (pending.isEmpty()) {
            return Decision.REVERT;
        } else if (isAsBefore(subject)) {
            return new Decision(Action.NOTHING, "");
        } else if (pending.stream().anyMatch(change -> has(change, subject, Status.NO_BACKUP))) {
            return states.at(Moment.PRUNED, subject).isKnown()
                            || chain(subject).stream().anyMatch(change -> UndoInspection.deletesSecret(change.undo()))
                    ? new Decision(Action.GIVE_UP, SECRET_DELETED)
                    : new Decision(Action.OBSTACLE, "cannot be restored: its backup is missing");
        }
        Entry last = pending.getLast();
        boolean kept = has(last, subject, Status.KEPT);
        boolean touched = chain(subject).stream().anyMatch(Entry::isReverting);
        List<String> differences = touched || (kept && isNew(subject)) ? List.of() : differences(subject, modified);
        boolean own = !touched
                && !rewritten
                && states.at(Moment.AFTER, subject).isKnown()
                && !trees.contains(subject)
                && states.changes().stream().anyMatch(other -> other.id() > last.id() && other.hasSideEffects());
        if (!differences.isEmpty() || ((modified || hasOtherVersion(subject, touched)) && !own)) {
            return conflict(
                    subject,
                    "has changed since the run" + (differences.isEmpty() ? "" : ": " + String.join(", ", differences))
                            + (rewritten ? "; if its service has rewritten it, the backup holds old roles" : ""));
        } else if (!isNew(subject) && holdsLiveData(subject, kept)) {
            return conflict(
                    subject, "holds data that was written since the run, and its old version would take its place");
        } else if (isNew(subject) && (kept || (modified && pending.size() == 1))) {
            return new Decision(Action.KEEP, "holds data that exists nowhere else");
        }
        return linkTo(subject)
                .orElse(new Decision(
                        Action.REVERT, modified ? "the version that the run's commands have left is saved" : ""));
    }

    private Decision conflict(String subject, String why) {
        return new Decision(
                Action.CONFLICT,
                why
                        + options.later().reversed().stream()
                                .filter(later -> later.on().equals(states.on())
                                        && (later.subject().equals(subject)
                                                || (trees.contains(subject)
                                                        && later.subject().startsWith(subject + "/"))))
                                .findFirst()
                                .map(later -> "; run " + later.run() + " changed it")
                                .orElse(""));
    }

    private Stream<Act> acts(String subject) {
        return chain(subject).stream()
                .flatMap(change -> change.acts().stream())
                .filter(act -> Subjects.of(act).contains(subject));
    }

    private boolean isNew(String subject) {
        return acts(subject).limit(1).anyMatch(act -> act.kind() == Act.Kind.CREATE)
                && !(trees.contains(subject) && chain(subject).size() == 1);
    }

    private boolean isPackage(String subject) {
        return acts(subject).anyMatch(act -> !Subjects.packages(act).isEmpty());
    }

    private boolean isDirectory(String subject) {
        return states.now(subject).get("type").equals("directory");
    }

    private static boolean replacesContent(Act act) {
        return act.kind() != Act.Kind.CHANGE
                || Operation.of(act) == Operation.OVERWRITE
                || act.details().containsKey("sha256");
    }

    private boolean isAsBefore(String subject) {
        if (isPackage(subject)) {
            return states.now(subject).isKnown() && isAt(states.now(subject), packageChange(subject));
        }
        Entry first = chain(subject).getFirst();
        // Restoring a directory around it would bring back what that held.
        return !first.isReverting()
                && trees.stream().noneMatch(tree -> subject.startsWith(tree + "/"))
                && (chain(subject).size() == 1 || acts(subject).limit(1).anyMatch(SubjectRules::replacesContent))
                && has(first, subject, Status.REVERTED)
                && !has(first, subject, Status.NO_BACKUP);
    }

    /** Returns the versions of a package before its first change and after its last. */
    Subjects.PackageChange packageChange(String subject) {
        List<Subjects.PackageChange> all = acts(subject)
                .flatMap(act -> Subjects.packages(act).stream())
                .filter(change -> change.subject().equals(subject))
                .toList();
        return new Subjects.PackageChange(
                all.getFirst().name(), all.getFirst().before(), all.getLast().after());
    }

    /** Whether a package is as before a change. Some, such as kernels, have several versions side by side. */
    static boolean isAt(State now, Subjects.PackageChange change) {
        List<String> versions = List.of(now.get("version").split(" ", -1));
        return change.before().isEmpty()
                ? now.get("version").isEmpty()
                        || (versions.size() > 1
                                && !versions.contains(change.after().replaceFirst("^0:", "")))
                : versions.contains(change.before().replaceFirst("^0:", ""));
    }

    private boolean hasOtherVersion(String subject, boolean touched) {
        if (touched
                || !isPackage(subject)
                || !states.now(subject).isKnown()
                || !chain(subject).getLast().hasSucceeded()) {
            return false;
        }
        Subjects.PackageChange change = packageChange(subject);
        return !isAt(
                states.now(subject),
                new Subjects.PackageChange(change.name(), /* before= */ change.after(), /* after= */ change.before()));
    }

    /** Compares the attributes that reverting a subject would touch with those that the run has left. */
    private List<String> differences(String subject, boolean modified) {
        State left = states.at(Moment.AFTER, subject);
        State now = states.now(subject);
        boolean stays = isDirectory(subject) && (trees.contains(subject) || hasOtherContent(subject));
        boolean whole = !subject.startsWith("/")
                || left.get("type").equals("link")
                || acts(subject).anyMatch(SubjectRules::replacesContent);
        return (stays && !modified ? List.<String>of() : whole ? ATTRIBUTES : PERMISSIONS)
                .stream()
                        .filter(name -> left.attributes().containsKey(name)
                                && now.attributes().containsKey(name)
                                && !left.get(name).equals(now.get(name)))
                        .map(name -> Set.of("type", "mode", "owner", "version").contains(name)
                                ? "%s %s → %s".formatted(name, left.get(name), now.get(name))
                                : name)
                        .toList();
    }

    /** Whether restoring what the run has removed would displace something that the run has not put there. */
    private boolean holdsLiveData(String subject, boolean kept) {
        if (acts(subject).noneMatch(act -> act.kind() == Act.Kind.REMOVE)) {
            return false;
        } else if (!isDirectory(subject)) {
            return kept && !states.at(Moment.AFTER, subject).isKnown();
        }
        State left = states.at(Moment.AFTER, subject + "/");
        return !states.now(subject).get("entries").isEmpty()
                && !left.equals(states.now(subject + "/"))
                && ((left.isKnown() && !states.isReverting()) || !holdsOnlyNew(subject));
    }

    private Stream<String> children(String directory) {
        return Stream.of(states.now(directory).get("entries").split("/", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> directory + "/" + name);
    }

    private boolean holdsOnlyNew(String directory) {
        return children(directory)
                .allMatch(child -> chains.containsKey(child)
                        && isNew(child)
                        && holdsOnlyNew(child)
                        && chain(child).stream().noneMatch(change -> has(change, child, Status.KEPT)));
    }

    /** Whether a directory has an entry that the undo does not remove. A task also creates the parents of a directory. */
    private boolean hasOtherContent(String directory) {
        return children(directory)
                .anyMatch(child -> chains.containsKey(child)
                        ? !mayBeReverted(child)
                        : chains.keySet().stream().noneMatch(other -> other.startsWith(child + "/")));
    }

    /** Finds a link that a later run has set, and that reverting this subject would leave without its target. */
    private Optional<Decision> linkTo(String subject) {
        boolean extracted = trees.contains(subject) && acts(subject).noneMatch(act -> act.kind() == Act.Kind.REMOVE);
        return options.later().stream()
                .filter(later -> (isNew(subject) || extracted)
                        && later.on().equals(states.on())
                        && !options.overwrites(later.subject()))
                .filter(later -> {
                    String target = states.now(later.subject()).get("resolved");
                    return target.equals(subject) || (extracted && target.startsWith(subject + "/"));
                })
                .findFirst()
                .map(later -> new Decision(
                        Action.CONFLICT,
                        "is needed by the link %s, which run %s has set".formatted(later.subject(), later.run())));
    }

    /** Returns the packages that are still to be reverted. */
    List<Subjects.PackageChange> pendingPackages() {
        return chains.keySet().stream()
                .filter(subject -> isPackage(subject) && states.now(subject).isKnown() && !isAsBefore(subject))
                .filter(this::mayBeReverted)
                .map(this::packageChange)
                .toList();
    }

    /**
     * Keeps the packages that others need as they are. That is a conflict only in an {@code undo}, and only if the
     * other package is not one that stays by these rules.
     *
     * @param dependants has the package that needs it under the name of each, or an error under {@code !}
     * @return whether any decision has changed
     */
    boolean keepNeeded(State dependants, boolean undo) {
        boolean changed = false;
        for (Subjects.PackageChange change : pendingPackages()) {
            String other = dependants.get(change.name());
            if (!other.isEmpty()) {
                boolean blocks = undo && !chains.containsKey(Subjects.PACKAGE + other);
                decisions.put(
                        change.subject(),
                        new Decision(
                                blocks ? Action.OBSTACLE : Action.SKIP,
                                "is needed by "
                                        + (blocks
                                                ? conflict(Subjects.PACKAGE + other, other)
                                                        .why()
                                                : other)));
                changed = true;
            } else if (undo
                    && !dependants.get("!").isEmpty()
                    && !change.before().isEmpty()) {
                decisions.put(
                        change.subject(), new Decision(Action.OBSTACLE, "cannot be restored: " + dependants.get("!")));
            }
        }
        return changed;
    }
}
