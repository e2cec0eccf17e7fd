package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Session;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A playbook, planned and run on hosts in memory. */
final class Trial {
    private static final String INVENTORY = """
        [all]
        h1 cluster=blue
        h2 cluster=blue
        h3 cluster=green
        """;

    static final Duration RECONNECT = Duration.ofMinutes(1);

    final KeyValueHosts hosts = new KeyValueHosts();
    final List<Event> events = new ArrayList<>();
    final List<Duration> pauses = new ArrayList<>();
    final List<String> questions = Collections.synchronizedList(new ArrayList<>());
    final Path journal;
    EventListener listener = events::add;
    Optional<String> answer = Optional.empty();
    Runnable afterPlan = () -> {};

    /** The ledger of the run being resumed. */
    Ledger resumed = Ledger.EMPTY;

    Acceptances accepted = Acceptances.NONE;

    boolean rollsBack = true;
    Pace pace = Pace.NONE;
    int forks = 4;
    Modules modules = KeepModule.ALL;
    String inventoryText = INVENTORY;

    Runnable onPause = () -> {};
    volatile Duration jump = Duration.ZERO;
    Runnable closesJournal = () -> {};
    final KnownSecrets secrets = new KnownSecrets();
    final List<Plan> plans = new ArrayList<>();
    private Optional<PlanRunner> runner = Optional.empty();

    Trial(Path directory) {
        this.journal = directory.resolve("journal.jsonl");
    }

    private final TimeSource time = new TimeSource() {
        @Override
        public Instant now() {
            return Instant.EPOCH.plus(monotonic()).plus(jump);
        }

        @Override
        public Duration monotonic() {
            synchronized (pauses) {
                return pauses.stream().reduce(Duration.ZERO, Duration::plus);
            }
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            synchronized (pauses) {
                pauses.add(time);
            }
            onPause.run();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    };

    private final Prompter ask = new Prompter() {
        @Override
        public boolean isInteractive() {
            return answer.isPresent();
        }

        @Override
        public Optional<String> answer(String question, Optional<Duration> deadline) {
            questions.add(question);
            return answer;
        }
    };

    Event.RunEnded run(String playbook) throws Failure, InterruptedException {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(new SourceText("hosts.ini", inventoryText), problems);
        Playbook read = new PlaybookReader(PlaybookContext.of(modules).with(inventory), problems)
                .read(new SourceText("p.yml", playbook), Path.of("p.yml"));
        assertThat(problems.hasErrors()).as("%s", problems.sorted()).isFalse();
        Map<String, ConnectionSettings> connections = inventory.hosts().stream()
                .collect(Collectors.toMap(Host::name, h -> ConnectionSettings.of(h, inventory.vars(h), problems)));
        CallResolver calls = new CallResolver(modules, connections, false, secrets, List.of(read), Optional.empty())
                .resuming(resumed);
        Session session = new Session(inventory, calls, hosts, 4);
        List<PlayPlan> plays = session.plan(List.of(read)).plays();
        Plan plan = new Plan(
                "7K3",
                Instant.EPOCH,
                new PlanRequest(
                                List.of("p.yml"),
                                List.of("hosts.ini"),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                List.of(),
                                false)
                        .accepting(accepted),
                List.of(),
                plays,
                new IdentityProbe(inventory, calls, hosts).of(plays, 4),
                calls.ledger());
        plans.add(plan);
        hosts.forgetCounters();
        afterPlan.run();
        RunSettings settings =
                new RunSettings("r1", "a test", forks, time, ask, secrets, RECONNECT, rollsBack).with(pace);
        try (Journal kept = Journal.create(journal, secrets)) {
            closesJournal = kept::close;
            PlanRunner runs = session.runner(kept, listener, settings);
            runner = Optional.of(runs);
            return runs.run(plan, List.of(read));
        }
    }

    /** Returns an action that interrupts the current thread, and waits until the run has registered the request. */
    Runnable stopper() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Event> requested = new CompletableFuture<>();
        listener = event -> {
            events.add(event);
            if (event instanceof Event.StopRequested) {
                requested.complete(event);
            }
        };
        return () -> {
            caller.interrupt();
            requested.join();
        };
    }

    /** Returns the changes that would be unfinished if the run ended now. */
    List<String> halfDone() {
        return runner.orElseThrow().unfinishedChanges();
    }

    void putEverywhere(String key, String value) {
        List.of("h1", "h2", "h3").forEach(host -> hosts.of(host).put(key, value));
    }

    Failure.Kind kindOf(String playbook) throws Failure, InterruptedException {
        return run(playbook).failure().orElseThrow().kind();
    }

    Event.HostStatus standing(Event.RunEnded end, String host) {
        return end.hosts().stream()
                .filter(h -> h.host().equals(host))
                .findFirst()
                .orElseThrow()
                .standing();
    }

    <E extends Event> List<E> all(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
