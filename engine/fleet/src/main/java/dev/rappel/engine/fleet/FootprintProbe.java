package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Observes whether the reversible changes of a ledger are still on a cluster's own hosts.
 *
 * <p>A change is in place if its files are as the run left them, or else if its module finds nothing to do. The first
 * test accepts content that differs in every plan, such as a timestamp. The second accepts edits by others to the rest
 * of a file, and covers what is not a file, such as a package or an image. Work that the run did not do is ignored.
 */
public final class FootprintProbe {
    private static final String FINGERPRINT = ShellResource.text(FootprintProbe.class, "fingerprint.sh");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String NO_DIGEST = "";

    private final Session session;
    private final List<Playbook> playbooks;
    private final List<Play> plays;
    private final DigestKey key;
    private Optional<LearnedValues> values;

    /** @param values those of a plan of this session; if empty, it is planned once a task's arguments need them */
    public FootprintProbe(Session session, List<Playbook> playbooks, DigestKey key, Optional<LearnedValues> values) {
        this.session = session;
        this.playbooks = List.copyOf(playbooks);
        this.plays = playbooks.stream()
                .flatMap(playbook -> playbook.plays().stream())
                .toList();
        this.key = key;
        this.values = values;
    }

    /** Records the changes that are in place now. */
    public Footprint take(Ledger ledger) throws Failure, InterruptedException {
        Map<Long, String> digests = new ConcurrentHashMap<>();
        var _ = select(observable(ledger), entry -> {
            String digest = digest(entry);
            if (!digest.equals(NO_DIGEST) || isSatisfied(entry).orElse(false)) {
                digests.put(entry.id(), digest);
            }
            return true;
        });
        return new Footprint(digests);
    }

    /**
     * Returns the changes that are no longer in place.
     *
     * @param footprint if empty, the modules alone judge the last change of each subject
     */
    public List<Entry> missing(Ledger ledger, Optional<Footprint> footprint) throws Failure, InterruptedException {
        Map<Long, String> digests = footprint.map(Footprint::digests).orElseGet(() -> lastChanges(observable(ledger)));
        List<Entry> recorded = ledger.entries().stream()
                .filter(entry -> digests.containsKey(entry.id()))
                .toList();
        return select(recorded, entry -> {
            String digest = digests.getOrDefault(entry.id(), NO_DIGEST);
            return digest.equals(NO_DIGEST)
                    ? !isSatisfied(entry).orElse(true)
                    : !digest.equals(digest(entry)) && !isSatisfied(entry).orElse(false);
        });
    }

    /** Hosts of no cluster are left out, because the runs of other clusters change them too. */
    private List<Entry> observable(Ledger ledger) {
        Set<String> own = session.inventory().hosts().stream().map(Host::name).collect(Collectors.toSet());
        return ledger.entries().stream()
                .filter(entry -> entry.isInEffect() && entry.hasSucceeded() && own.contains(entry.on()))
                .filter(entry -> entry.undo() instanceof Undo.Steps
                        && lasting(entry.acts()).findAny().isPresent())
                .toList();
    }

    private static Map<Long, String> lastChanges(List<Entry> entries) {
        Map<List<String>, Long> last = new HashMap<>();
        entries.forEach(entry ->
                lasting(entry.acts()).forEach(act -> last.put(List.of(entry.on(), act.place()), entry.id())));
        return last.values().stream().distinct().collect(Collectors.toMap(id -> id, _ -> NO_DIGEST));
    }

    /** Whether a service runs is a question of health. */
    private static Stream<Act> lasting(List<Act> acts) {
        return acts.stream().filter(act -> act.kind().changes() && !Entry.isServiceControl(act));
    }

    private interface Test {
        boolean on(Entry entry) throws Failure, InterruptedException;
    }

    private List<Entry> select(List<Entry> entries, Test test) throws Failure, InterruptedException {
        List<Boolean> results = new Parallel(session.forks()).map(entries, test::on);
        return IntStream.range(0, entries.size())
                .filter(results::get)
                .mapToObj(entries::get)
                .toList();
    }

    /** Returns no digest unless all subjects of the change are paths, and none is a directory. */
    private String digest(Entry entry) throws Failure, InterruptedException {
        List<String> paths = lasting(entry.acts())
                .flatMap(act -> Stream.of(act.subject(), act.place()))
                .distinct()
                .toList();
        if (!paths.stream().allMatch(path -> path.startsWith("/"))) {
            return NO_DIGEST;
        }
        ScriptResult result = access(entry)
                .run(Script.of(
                                FINGERPRINT,
                                TIMEOUT,
                                paths.stream().map(Value.Text::new).toArray(Value[]::new))
                        .withImpact(Script.Impact.NONE));
        if (!result.ok()) {
            throw StepRunner.failure("cannot read " + paths.getFirst() + " on " + entry.on(), result);
        }
        return result.out().lines().anyMatch("directory"::equals) ? NO_DIGEST : key.digest(result.out());
    }

    private HostAccess access(Entry entry) throws Failure, InterruptedException {
        return session.hosts().to(entry.on(), entry.invocation().user());
    }

    /** Whether the task's module finds nothing to do; empty if its arguments cannot be evaluated as they were. */
    private Optional<Boolean> isSatisfied(Entry entry) throws Failure, InterruptedException {
        Optional<CallResolution.Ready<?, ?>> call = callOf(entry, new LearnedValues());
        if (call.isEmpty()) {
            call = callOf(entry, values());
        }
        return call.isEmpty() ? Optional.empty() : isSatisfied(call.get(), entry);
    }

    private <A extends Record, S> Optional<Boolean> isSatisfied(CallResolution.Ready<A, S> ready, Entry entry)
            throws Failure, InterruptedException {
        ModuleCall<A> call = ready.call().done(entry.progress().done().orElseGet(ModuleCall::nothing));
        S state = HostObserver.at(() -> access(entry), ready.module().observe(call));
        return switch (ready.module().diff(state, call)) {
            case Change.None<S> _ -> Optional.of(true);
            case Change.Some<S> some ->
                Optional.of(lasting(some.acts()).findAny().isEmpty());
            case Change.Blocked<S> _ -> Optional.empty();
        };
    }

    private Optional<CallResolution.Ready<?, ?>> callOf(Entry entry, LearnedValues learned) {
        Place place = entry.place();
        return session.inventory()
                .host(place.host())
                .filter(_ -> place.play() >= 0 && place.play() < plays.size())
                .flatMap(host ->
                        session.calls().callOf(entry, plays.get(place.play()), host, learned.bindings(host.name())));
    }

    private synchronized LearnedValues values() throws Failure, InterruptedException {
        if (values.isEmpty()) {
            values = Optional.of(session.plan(playbooks).values());
        }
        return values.get();
    }
}
