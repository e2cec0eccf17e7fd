package dev.rappel.engine.simulation;

import dev.rappel.engine.Session;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.journal.IncrementalLedger;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans and runs a scenario's playbook with the real engine, as the command line does. */
final class EngineAdapter {
    private static final Modules MODULES = Modules.from(Stream.<Module<?, ?>>of(
                    new PutModule(),
                    new ExecModule(),
                    new UnitModule(),
                    new QueryModule(),
                    new ProbeModule(),
                    new SequenceModule())
            .<ModuleSource>map(OnlyModule::new)
            .toList());
    /** The operator accepts whatever is raised, and the checks require that it was. */
    private static final PlanRequest REQUEST = new PlanRequest(
                    List.of("p.yml"), List.of("hosts.ini"), Optional.empty(), List.of(), List.of(), List.of(), false)
            .accepting(Acceptances.of(List.of(
                    ResumeHazards.REPEATED_COMMAND.name(),
                    ResumeHazards.CRASHED_CANARY.name(),
                    ResumeHazards.POINT_OF_NO_RETURN.name())));

    /** With one fork the engine is deterministic. {@link KillPoints} derives the states of concurrent hosts. */
    private static final int FORKS = 1;

    private final Scenario scenario;
    private final Inventory inventory;
    private final Map<String, ConnectionSettings> connections;
    private final List<Playbook> playbooks;
    private final Path journalFile;

    private EngineAdapter(Scenario scenario, Inventory inventory, Playbook playbook, Path directory) {
        this.scenario = scenario;
        this.inventory = inventory;
        this.connections = inventory.hosts().stream()
                .collect(Collectors.toMap(
                        Host::name,
                        host -> ConnectionSettings.of(host, inventory.vars(host), new DiagnosticCollector())));
        this.playbooks = List.of(playbook);
        this.journalFile = directory.resolve("journal.jsonl");
    }

    /** Thrown for a playbook that the engine rejects. */
    static final class InvalidPlaybookException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidPlaybookException(String message) {
            super(message);
        }
    }

    /** @param directory where journals are written */
    static EngineAdapter load(Scenario scenario, Path directory) throws InvalidPlaybookException {
        return load(scenario, scenario.playbook(), directory);
    }

    /** Loads another playbook for the scenario's hosts. */
    static EngineAdapter load(Scenario scenario, String yaml, Path directory) throws InvalidPlaybookException {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(
                new SourceText("hosts.ini", "[all]\n" + String.join("\n", scenario.hosts())), problems);
        Playbook playbook = new PlaybookReader(PlaybookContext.of(MODULES).with(inventory), problems)
                .read(new SourceText("p.yml", yaml), Path.of("p.yml"));
        if (problems.hasErrors()) {
            throw new InvalidPlaybookException(scenario + "\n" + problems.sorted());
        }
        return new EngineAdapter(scenario, inventory, playbook, directory);
    }

    enum Command {
        /** Runs the playbook, or resumes the latest run if there is one. */
        RUN,
        /** Runs the playbook from its beginning, with what it inherits from the latest run. */
        RUN_AGAIN,
        UNDO
    }

    static boolean isUndo(Event.RunStarted started) {
        return !started.plan().resumed().undoing().isEmpty();
    }

    /** Returns a function that is given a run's events in order, and returns all that a resumed run would know. */
    static Function<Event, Object> resumeInput() {
        return new IncrementalLedger()::after;
    }

    /** Returns the change that a trace has most recently reported as overwritten. */
    static Entry overwrittenChange(Trace trace) {
        long id = trace.events(Event.ChangeOverwritten.class).toList().getLast().entry();
        try {
            return ledger(trace, new KnownSecrets()).entries().stream()
                    .filter(entry -> entry.id() == id)
                    .findFirst()
                    .orElseThrow();
        } catch (Failure e) {
            throw new AssertionError("a trace cannot be resumed", e);
        }
    }

    /** Returns the trace extended by the command's run; empty if there is nothing to undo. */
    Optional<Trace> execute(Command command, Trace past, List<Fault> faults)
            throws Failure, InterruptedException, IOException {
        return execute(command, past, faults, (_, _) -> {});
    }

    /** @param beforeStep is called before each step of the run, once it is planned */
    Optional<Trace> execute(
            Command command, Trace past, List<Fault> faults, BiConsumer<PlanRunner, ClusterState> beforeStep)
            throws Failure, InterruptedException, IOException {
        return execute(command, past, faults, Pace.NONE, beforeStep);
    }

    /** @param pace if none is set, a resumed run keeps what its predecessor has not completed */
    Optional<Trace> execute(
            Command command, Trace past, List<Fault> faults, Pace pace, BiConsumer<PlanRunner, ClusterState> beforeStep)
            throws Failure, InterruptedException, IOException {
        return executeOn(
                command,
                past,
                faults,
                pace,
                (runner, cluster) -> cluster.beforeEachStep(() -> beforeStep.accept(runner, cluster.state())));
    }

    /** @param planned is called once, between the plan and the run */
    Optional<Trace> executeOn(
            Command command,
            Trace past,
            List<Fault> faults,
            Pace pace,
            BiConsumer<PlanRunner, SimulatedCluster> planned)
            throws Failure, InterruptedException, IOException {
        KnownSecrets secrets = new KnownSecrets();
        Ledger ledger = ledger(past, secrets);
        if (command == Command.UNDO) {
            if (ledger.undoable().isEmpty()) {
                return Optional.empty();
            }
            ledger = ledger.undoing(
                    List.copyOf(ledger.undoable().keySet()), new UndoOptions(List.of(), List.of(), List.of(), true));
        }

        if (command == Command.RUN_AGAIN) {
            ledger = Ledger.EMPTY.inheriting(lastRun(past).orElseThrow().inheritableChanges());
        }
        Recorder recorder = new Recorder();
        SimulatedCluster cluster = new SimulatedCluster(past.state(), scenario.retainsBackups(), faults, recorder);
        var _ = run(
                cluster,
                new SimulatedGuard(cluster),
                new VirtualClock(),
                ledger,
                secrets,
                "run-" + past.events(Event.RunStarted.class).count(),
                plan -> pace.orContinuing(lastRun(past), plan),
                runner -> planned.accept(runner, cluster));
        Trace trace = past.followedBy(recorder.entries());
        TraceDigests.record(scenario.seed(), trace);
        return Optional.of(trace);
    }

    /** Plans and runs the playbook once. */
    Event.RunEnded run(
            Hosts hosts, ServiceGuard guard, TimeSource time, Ledger ledger, KnownSecrets secrets, String name)
            throws Failure, InterruptedException, IOException {
        return run(hosts, guard, time, ledger, secrets, name, _ -> Pace.NONE, _ -> {});
    }

    private Event.RunEnded run(
            Hosts hosts,
            ServiceGuard guard,
            TimeSource time,
            Ledger ledger,
            KnownSecrets secrets,
            String name,
            Function<Plan, Pace> pace,
            Consumer<PlanRunner> created)
            throws Failure, InterruptedException, IOException {
        Files.deleteIfExists(journalFile);
        Modules modules = MODULES.guardedBy(List.of(guard));
        CallResolver calls =
                new CallResolver(modules, connections, false, secrets, playbooks, Optional.empty()).resuming(ledger);
        Session session = new Session(inventory, calls, hosts, FORKS);
        List<PlayPlan> plays = session.plan(playbooks).plays();
        Plan plan = new Plan("SIM", Instant.EPOCH, REQUEST, List.of(), plays, List.of(), calls.ledger());
        RunSettings settings = new RunSettings(
                        name,
                        "the simulation",
                        FORKS,
                        time,
                        new Consenting(),
                        secrets,
                        Duration.ofSeconds(4),
                        scenario.rollsBack())
                .with(pace.apply(plan));
        try (Journal journal = Journal.create(journalFile, secrets)) {
            PlanRunner runner = session.runner(journal, _ -> {}, settings);
            created.accept(runner);
            return runner.run(plan, playbooks);
        }
    }

    private static Ledger ledger(Trace trace, KnownSecrets secrets) throws Failure {
        Optional<RecordedRun> last = lastRun(trace);
        return last.isEmpty() ? Ledger.EMPTY : last.get().ledger(secrets);
    }

    private static Optional<RecordedRun> lastRun(Trace trace) {
        List<Event> events = trace.lastRun().events(Event.class).toList();
        return events.stream().findFirst().map(first -> new RecordedRun((Event.RunStarted) first, events));
    }

    private static final class Consenting implements Prompter {
        @Override
        public boolean isInteractive() {
            return true;
        }

        @Override
        public Optional<String> answer(String question, Optional<Duration> deadline) {
            return Optional.of("y");
        }
    }

    /** Merges the operations of a run with its journal, by the length that the journal had at each operation. */
    private final class Recorder implements Consumer<Operation> {
        private record Timed(long journalLength, Operation operation) {}

        private final Queue<Timed> operations = new ConcurrentLinkedQueue<>();

        @Override
        public void accept(Operation operation) {
            operations.add(new Timed(journalFile.toFile().length(), operation));
        }

        List<Trace.Entry> entries() throws Failure, IOException {
            byte[] journal = Files.readAllBytes(journalFile);
            List<Trace.Entry> entries = new ArrayList<>();
            int offset = 0;
            for (Event event : JournalReader.read(journalFile)) {
                while (!operations.isEmpty() && operations.peek().journalLength() <= offset) {
                    entries.add(operations.remove().operation());
                }
                entries.add(new Trace.Logged(event));
                while (journal[offset] != '\n') {
                    offset++;
                }
                offset++;
            }
            return entries;
        }
    }

    private static final class VirtualClock implements TimeSource {
        private final AtomicLong nanos = new AtomicLong();

        @Override
        public Instant now() {
            return Instant.EPOCH.plus(monotonic());
        }

        @Override
        public Duration monotonic() {
            return Duration.ofNanos(nanos.get());
        }

        @Override
        public void pause(Duration time) {
            nanos.addAndGet(time.toNanos());
        }
    }
}
