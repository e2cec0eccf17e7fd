package dev.rappel.engine.undo;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subject.FilePath;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States.Aspect;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes the states of subjects in one round trip. Content is reduced to keyed digests, which can be journalled. */
public final class SubjectQuery {
    /** Begins the name of the attribute that has the text of a digested one, with the known secrets masked. */
    static final String SHOWN = "shown ";

    private static final String SCRIPT = ShellResource.compact(SubjectQuery.class, "subjects.sh");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,9}) (\\S+) (.*)$");

    /** The attributes that may hold a secret, or let one be guessed. */
    private static final Set<String> HIDDEN = Set.of("content", "account", "password");

    /** The attributes that are users' text. A journal stores attributes unmasked, so they are compared as digests too. */
    private static final Set<String> TEXTS = Set.of("target", "comment", "home", "shell");

    /** The attributes that are lists of names, each of which is digested. */
    static final Set<String> LISTS = Set.of("groups", "members");

    /** The attributes that only the present state needs; {@code account} is what released journals have. */
    private static final Set<String> UNRECORDED = Set.of(
            "entries",
            "units",
            "account",
            "UnitFileState",
            "Triggers",
            "Job",
            "CanReload",
            "StateChangeTimestampMonotonic",
            "file");

    private SubjectQuery() {}

    /** Connects to a host as a user. */
    @FunctionalInterface
    public interface Access {
        HostAccess to(String on, RunAs user) throws Failure, InterruptedException;

        default HostAccess to(Entry change) throws Failure, InterruptedException {
            return to(change.on(), change.invocation().user());
        }
    }

    public static States observe(
            HostAccess host, Collection<? extends Subject> subjects, List<Aspect> aspects, KnownSecrets secrets)
            throws Failure, InterruptedException {
        return query(
                host,
                Stream.concat(
                                aspects.stream().map(Aspect::key),
                                subjects.stream().map(States::key))
                        .toList(),
                secrets);
    }

    /**
     * Observes the subjects of changes to one machine, each as the user who made the change.
     *
     * @param aspects are observed as the user of the first change
     */
    static States observe(List<Entry> changes, List<Aspect> aspects, Access access, KnownSecrets secrets)
            throws Failure, InterruptedException {
        Map<RunAs, Set<Subject>> byUser = new LinkedHashMap<>();
        for (Entry change : changes) {
            subjects(change)
                    .forEach(byUser.computeIfAbsent(change.invocation().user(), _ -> new LinkedHashSet<>())::add);
        }
        States states = new States();
        List<Aspect> due = aspects;
        for (var user : byUser.entrySet()) {
            if (!user.getValue().isEmpty() || !due.isEmpty()) {
                states.merge(observe(access.to(changes.getFirst().on(), user.getKey()), user.getValue(), due, secrets));
            }
            due = List.of();
        }
        return states;
    }

    private static States query(HostAccess host, List<String> keys, KnownSecrets secrets)
            throws Failure, InterruptedException {
        Map<Integer, Map<String, String>> attributes = new HashMap<>();
        if (!keys.isEmpty()) {
            LINE.matcher(run(host, SCRIPT, keys).out())
                    .results()
                    .forEach(line -> put(
                            attributes.computeIfAbsent(Integer.valueOf(line.group(1)), _ -> new HashMap<>()),
                            line.group(2),
                            line.group(3),
                            secrets));
        }
        States states = new States();
        for (int i = 0; i < keys.size(); i++) {
            states.put(new HostRecord.State(keys.get(i), attributes.getOrDefault(i, Map.of())));
        }
        states.addFailedUnits();
        return states;
    }

    private static void put(Map<String, String> attributes, String name, String value, KnownSecrets secrets) {
        if (TEXTS.contains(name) || LISTS.contains(name)) {
            attributes.put(SHOWN + name, secrets.mask(value));
        }
        if (LISTS.contains(name)) {
            attributes.put(
                    name, States.words(value).stream().map(secrets::digestOf).collect(Collectors.joining(" ")));
        } else {
            boolean digested = !value.isEmpty() && (HIDDEN.contains(name) || TEXTS.contains(name));
            attributes.put(name, digested ? secrets.digestOf(value) : value);
        }
    }

    /** Returns one of this package's read-only scripts with its parameters. */
    static Script script(String text, List<String> parameters, SequencedMap<String, Value> environment) {
        return new Script(
                text,
                parameters.stream().<Value>map(Value.Text::new).toList(),
                environment,
                TIMEOUT,
                Script.Impact.NONE);
    }

    /** Runs one of this package's read-only scripts. */
    static ScriptResult run(HostAccess host, String text, List<String> parameters)
            throws Failure, InterruptedException {
        ScriptResult reply = host.run(script(text, parameters, new LinkedHashMap<>()));
        if (!reply.ok()) {
            throw StepRunner.failure("cannot observe " + host.name(), reply);
        }
        return reply;
    }

    /** Returns the subjects of a change that have a state. A path that it has removed may be a directory again. */
    static Stream<Subject> subjects(Entry change) {
        Stream<Subject> changed = (change.isIrreversible() ? Stream.<Act>of() : change.acts().stream())
                .flatMap(act -> Subjects.of(act).stream().flatMap(subject -> switch (subject) {
                    case FilePath path when act.kind() == Act.Kind.REMOVE -> Stream.of(path, new Subject.Tree(path));
                    case Subject.Unit _, Subject.Other _ -> Stream.<Subject>of();
                    default -> Stream.of(subject);
                }));
        return Stream.concat(changed, Subjects.units(change).stream().map(Subject.Unit::new));
    }

    /**
     * Returns the state of a machine before a change, for the journal.
     *
     * @param plannedStarts the units that the playbook is to start, restart or reload, with the user of each task
     */
    public static List<HostRecord.State> before(
            HostAccess host, List<Aspect> aspects, Map<String, RunAs> plannedStarts, KnownSecrets secrets)
            throws Failure, InterruptedException {
        States states = observe(
                host,
                plannedStarts.keySet().stream()
                        .map(OutsideStarts::stateChangeOf)
                        .toList(),
                aspects,
                secrets);
        Map<String, String> users = new HashMap<>();
        plannedStarts.forEach((unit, user) -> users.put(unit, user.user().orElse("")));
        states.put(new HostRecord.State(Aspect.PLANNED_STARTS.key(), users));
        return recorded(states.without(Aspect.FAILED_UNITS));
    }

    /** Returns the states in which changes to one machine have left it, for the journal. */
    public static List<HostRecord.State> after(List<Entry> changes, Access access, KnownSecrets secrets)
            throws Failure, InterruptedException {
        if (changes.stream().flatMap(SubjectQuery::subjects).findAny().isEmpty()) {
            return List.of();
        }
        States states = observe(changes, List.of(Aspect.UNITS), access, secrets);
        // Nothing has followed the last change, so its inspections know what it has left.
        List<Entry> trees = changes.subList(0, changes.size() - 1).stream()
                .filter(change -> change.inspections().stream()
                        .anyMatch(step ->
                                UndoInspection.names(step, name -> Subject.parse(name) instanceof Subject.Tree)))
                .toList();
        inspect(trees, access).forEach((change, replies) -> states.put(digest(change, replies, secrets)));
        return recorded(states.without(Aspect.UNITS));
    }

    /** Returns the known states, without the attributes that a journal does not need. */
    static List<HostRecord.State> recorded(Collection<HostRecord.State> states) {
        return states.stream()
                .map(state -> {
                    Map<String, String> attributes = new HashMap<>(state.attributes());
                    attributes.keySet().removeAll(UNRECORDED);
                    return new HostRecord.State(state.subject(), attributes);
                })
                .filter(HostRecord.State::isKnown)
                .toList();
    }

    /** Runs the inspections of changes to one machine, in one round trip for each user. */
    static SequencedMap<Entry, List<ScriptResult>> inspect(List<Entry> changes, Access access)
            throws Failure, InterruptedException {
        Map<RunAs, List<Entry>> byUser = changes.stream()
                .filter(change -> !change.inspections().isEmpty())
                .collect(Collectors.groupingBy(
                        change -> change.invocation().user(), LinkedHashMap::new, Collectors.toList()));
        SequencedMap<Entry, List<ScriptResult>> byChange = new LinkedHashMap<>();
        for (List<Entry> own : byUser.values()) {
            List<ScriptResult> replies = new ArrayList<>();
            access.to(own.getFirst())
                    .observeAll(
                            own.stream()
                                    .flatMap(change -> change.inspections().stream())
                                    .map(step -> ((Step.Run) step).script())
                                    .toList(),
                            replies::add);
            int first = 0;
            for (Entry change : own) {
                int end = first + change.inspections().size();
                byChange.put(change, replies.subList(first, end));
                first = end;
            }
        }
        return byChange;
    }

    /** Forecasts are left out, because they also name what the undo would not touch. */
    static HostRecord.State digest(Entry change, List<ScriptResult> replies, KnownSecrets secrets) {
        String output = replies.stream()
                .flatMap(reply -> reply.out().lines())
                .filter(line -> !UndoForecast.isForecast(line))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return new HostRecord.State(States.inspectionKey(change), Map.of("content", secrets.digestOf(output)));
    }
}
