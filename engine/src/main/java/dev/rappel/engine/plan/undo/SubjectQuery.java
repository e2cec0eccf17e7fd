package dev.rappel.engine.plan.undo;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes the states of subjects in one round trip. Content is reduced to keyed digests, which can be journalled. */
public final class SubjectQuery {
    /** The subject whose attribute {@code id} identifies the installation. */
    public static final String MACHINE = "machine";

    /** The subject that has an attribute for each unit that is not inactive, with its ActiveState. */
    public static final String UNITS = "units";

    private static final String SCRIPT = ShellResource.compact(SubjectQuery.class, "subjects.sh");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,9}) (\\S+) (.*)$");
    private static final Set<String> DIGESTED = Set.of("content", "target", "account", "password");

    /** The attributes that only the present state needs. */
    private static final Set<String> UNRECORDED = Set.of("entries", "resolved");

    private SubjectQuery() {}

    /** Connects to a host as a user. */
    @FunctionalInterface
    public interface Access {
        HostAccess to(String on, RunAs user) throws Failure, InterruptedException;

        default HostAccess to(Entry change) throws Failure, InterruptedException {
            return to(change.on(), change.invocation().user());
        }
    }

    public static String unit(String name) {
        return "unit " + name;
    }

    /** Names the state that stands for what the inspections of a change to a whole directory print. */
    static String inspection(Entry change) {
        return "inspection " + change.id();
    }

    /** Returns the state of each subject, in order. */
    public static SequencedMap<String, HostRecord.State> observe(
            HostAccess host, List<String> subjects, KnownSecrets secrets) throws Failure, InterruptedException {
        Map<Integer, Map<String, String>> attributes = new HashMap<>();
        if (!subjects.isEmpty()) {
            ScriptResult reply = host.run(Script.of(
                            SCRIPT,
                            TIMEOUT,
                            subjects.stream().map(Value.Text::new).toArray(Value[]::new))
                    .withImpact(Script.Impact.NONE));
            if (!reply.ok()) {
                throw StepRunner.failure("cannot observe " + host.name(), reply);
            }
            LINE.matcher(reply.out())
                    .results()
                    .forEach(line -> attributes
                            .computeIfAbsent(Integer.valueOf(line.group(1)), _ -> new HashMap<>())
                            .put(
                                    line.group(2),
                                    DIGESTED.contains(line.group(2))
                                                    && !line.group(3).isEmpty()
                                                    && !subjects.get(Integer.parseInt(line.group(1)))
                                                            .startsWith("dependants ")
                                            ? secrets.digestOf(line.group(3))
                                            : line.group(3)));
        }
        SequencedMap<String, HostRecord.State> states = new LinkedHashMap<>();
        for (int i = 0; i < subjects.size(); i++) {
            states.put(subjects.get(i), new HostRecord.State(subjects.get(i), attributes.getOrDefault(i, Map.of())));
        }
        return states;
    }

    /**
     * Observes the subjects of changes to one machine, each as the user who made the change.
     *
     * @param more further subjects, for the user of the first change
     */
    static SequencedMap<String, HostRecord.State> observe(
            List<Entry> changes,
            Function<Entry, Stream<String>> subjects,
            List<String> more,
            Access access,
            KnownSecrets secrets)
            throws Failure, InterruptedException {
        Map<RunAs, Set<String>> byUser = new LinkedHashMap<>();
        for (Entry change : changes) {
            Set<String> own = byUser.computeIfAbsent(
                    change.invocation().user(), _ -> new LinkedHashSet<>(byUser.isEmpty() ? more : List.of()));
            subjects.apply(change).forEach(own::add);
        }
        SequencedMap<String, HostRecord.State> states = new LinkedHashMap<>();
        for (var user : byUser.entrySet()) {
            if (!user.getValue().isEmpty()) {
                observe(access.to(changes.getFirst().on(), user.getKey()), List.copyOf(user.getValue()), secrets)
                        .forEach((subject, state) -> states.merge(
                                subject,
                                state,
                                (one, other) -> other.attributes().size()
                                                < one.attributes().size()
                                        ? one
                                        : other));
            }
        }
        return states;
    }

    /** Returns the subjects of a change that have a state. A path that it has removed may be a directory again. */
    static Stream<String> subjects(Entry change) {
        Stream<String> changed = change.isIrreversible()
                ? Stream.of()
                : change.acts().stream()
                        .flatMap(act ->
                                act.kind() == Act.Kind.REMOVE && act.place().startsWith("/")
                                        ? Stream.of(act.place(), act.place() + "/")
                                        : Subjects.of(act).stream())
                        .filter(subject -> subject.matches("(?s)(/|package |user |group ).*"));
        return Stream.concat(changed, Subjects.units(change).stream().map(SubjectQuery::unit));
    }

    /** Returns the states in which changes to one machine have left it, for the journal. */
    public static List<HostRecord.State> after(List<Entry> changes, Access access, KnownSecrets secrets)
            throws Failure, InterruptedException {
        List<HostRecord.State> states = new ArrayList<>();
        for (HostRecord.State state : observe(changes, SubjectQuery::subjects, List.of(), access, secrets)
                .values()) {
            Map<String, String> attributes = new HashMap<>(state.attributes());
            attributes.keySet().removeAll(UNRECORDED);
            states.add(new HostRecord.State(state.subject(), attributes));
        }
        // Nothing has followed the last change, so its inspections know what it has left.
        for (Entry change : changes.subList(0, changes.size() - 1)) {
            if (change.inspections().stream()
                    .anyMatch(step -> UndoInspection.names(step, subject -> subject.endsWith("/")))) {
                states.add(digest(change, inspect(change, access), secrets));
            }
        }
        return states.stream().filter(HostRecord.State::isKnown).toList();
    }

    /** Runs the inspections of a change in one round trip. */
    static List<ScriptResult> inspect(Entry change, Access access) throws Failure, InterruptedException {
        List<ScriptResult> replies = new ArrayList<>();
        if (!change.inspections().isEmpty()) {
            access.to(change)
                    .observeAll(
                            change.inspections().stream()
                                    .map(step -> ((Step.Run) step).script())
                                    .toList(),
                            replies::add);
        }
        return replies;
    }

    static HostRecord.State digest(Entry change, List<ScriptResult> replies, KnownSecrets secrets) {
        return new HostRecord.State(
                inspection(change),
                Map.of(
                        "content",
                        secrets.digestOf(replies.stream().map(ScriptResult::out).collect(Collectors.joining()))));
    }

    /** Returns a private key at or below a path. The search gives up after two seconds. */
    public static Optional<String> findKey(HostAccess host, String path) throws Failure, InterruptedException {
        return Optional.of(observe(host, List.of("keys " + path), new KnownSecrets())
                        .firstEntry()
                        .getValue()
                        .get("file"))
                .filter(file -> !file.isEmpty());
    }
}
