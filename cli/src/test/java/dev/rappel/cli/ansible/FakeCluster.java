package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.nio.channels.ByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans and runs Ansible plays with the real modules on three in-memory hosts. The unit {@code db} is a guarded service
 * whose leader is h1. {@code daemon} has processes but no main PID, {@code oneshot} has none, and any other unit has a
 * main PID.
 */
final class FakeCluster implements Hosts, ServiceGuard, TimeSource {
    /** The jobs and leadership transfers, such as {@code h1 restart db}, in order. */
    final List<String> log = Collections.synchronizedList(new ArrayList<>());

    final AtomicInteger processQueries = new AtomicInteger();

    /** How long the processes of a unit live after a start. */
    volatile Duration lifetime = Duration.ofDays(1);

    AnsibleCoreUse.Mode ansibleCore = AnsibleCoreUse.Mode.FORBIDDEN;

    Optional<Confinement> confinement = Optional.empty();
    /** The job during which its host is lost for good, as in {@link #log}. */
    Optional<String> lossAfter = Optional.empty();

    /** The users that have accessed a host. */
    final Set<RunAs> users = ConcurrentHashMap.newKeySet();

    private final Map<String, Duration> startedAt = new ConcurrentHashMap<>();
    private final Set<String> stopped = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Duration> clock = new AtomicReference<>(Duration.ZERO);
    private final KnownSecrets secrets = new KnownSecrets();
    private final Path directory;
    private volatile String leader = "h1";

    FakeCluster(Path directory) {
        this.directory = directory;
    }

    private record Planned(Session session, Playbook playbook, Plan plan) {}

    List<PlayPlan> plan(String playbook) throws Exception {
        return plan(playbook, Ledger.EMPTY).plan().plays();
    }

    private Planned plan(String text, Ledger resumed) throws Exception {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(new SourceText("hosts.ini", "[db]\nh1\nh3\nh2\n"), problems);
        Modules modules = Modules.installed().guardedBy(List.of(this));
        Playbook playbook = new PlaybookReader(
                        PlaybookContext.of(modules)
                                .with(inventory)
                                .with(AnsibleSettings.NONE.enable().with(new AnsibleCoreUse(ansibleCore, List.of()))),
                        problems)
                .read(new SourceText("p.yml", text), directory.resolve("p.yml"));
        assertThat(problems.hasErrors()).as("%s", problems.sorted()).isFalse();
        Map<String, ConnectionSettings> connections = inventory.hosts().stream()
                .collect(Collectors.toMap(
                        Host::name, host -> ConnectionSettings.of(host, inventory.vars(host), problems)));
        CallResolver calls = new CallResolver(modules, connections, false, secrets, List.of(playbook), confinement)
                .resuming(resumed);
        Session session = new Session(inventory, calls, this, 4);
        List<PlayPlan> plays = session.plan(List.of(playbook)).plays();
        PlanRequest request = new PlanRequest(
                List.of("p.yml"), List.of("hosts.ini"), Optional.empty(), List.of(), List.of(), List.of(), false);
        return new Planned(
                session,
                playbook,
                new Plan(
                        "7K3",
                        Instant.EPOCH,
                        request,
                        List.of(),
                        plays,
                        new IdentityProbe(inventory, calls, this).of(plays, 4),
                        calls.ledger()));
    }

    /** Runs a playbook, and returns its failure. */
    Optional<Failure> run(String playbook) throws Exception {
        return run(plan(playbook, Ledger.EMPTY));
    }

    /** Resumes the last run as if it had been killed right after its first act. */
    Optional<Failure> resumeAfterFirstAct(String playbook) throws Exception {
        List<String> lines = Files.readAllLines(journal());
        long before = lines.stream()
                .takeWhile(line -> !line.contains("\"act_ended\""))
                .count();
        Files.write(journal(), lines.subList(0, (int) before + 1));
        return run(plan(playbook, RecordedRun.read(journal()).orElseThrow().ledger(secrets)));
    }

    private Optional<Failure> run(Planned planned) throws Exception {
        Files.deleteIfExists(journal());
        RunSettings settings =
                new RunSettings("r1", "a test", 4, this, Prompter.NON_INTERACTIVE, secrets, Duration.ZERO, false);
        try (Journal journal = Journal.create(journal(), secrets)) {
            return planned.session()
                    .runner(journal, _ -> {}, settings)
                    .run(planned.plan(), List.of(planned.playbook()))
                    .failure();
        }
    }

    private Path journal() {
        return directory.resolve("journal.jsonl");
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plus(monotonic());
    }

    @Override
    public Duration monotonic() {
        return Objects.requireNonNull(clock.get());
    }

    @Override
    public void pause(Duration time) {
        clock.accumulateAndGet(time, Duration::plus);
    }

    @Override
    public HostAccess to(String host, RunAs runAs) throws Failure {
        requireReachable(host);
        users.add(runAs);
        return new FakeHost(host);
    }

    private void requireReachable(String host) throws Failure {
        if (lossAfter.filter(log::contains).filter(job -> job.startsWith(host)).isPresent()) {
            throw Failure.of(Failure.Kind.UNREACHABLE, host + " is down");
        }
    }

    @Override
    public void lock(String host, String holder) {}

    @Override
    public String service() {
        return "db";
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return Script.of(":", Duration.ofMinutes(1));
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected) {
        boolean affected =
                targets.contains(new Disruption.Unit("db.service")) && !stopped.contains(host.name() + " db");
        return affected ? List.of(new FakeMember()) : List.of();
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected) {
        return new MembersOnHost(
                List.of(), new FakeHost(host.name()).presence("db").equals("NONE"));
    }

    @Override
    public Optional<MemberData> describeData(HostAccess host, String unit) {
        return Optional.of(new MemberData(
                List.of(new MemberData.Location("/var/lib/db", "data/*.log")),
                Map.of(),
                Pattern.compile("dbctl restore"),
                Pattern.compile("new-cluster")));
    }

    private final class FakeMember implements ServiceMember {
        @Override
        public Optional<String> clusterId() {
            return Optional.of("a");
        }

        @Override
        public String unit() {
            return "db.service";
        }

        @Override
        public boolean isLeader(HostAccess host) {
            return host.name().equals(leader);
        }

        @Override
        public boolean isStartedBy(Disruption.Target target) {
            return target.equals(new Disruption.Unit(unit()));
        }

        @Override
        public GuardVerdict canSpare(HostAccess host, Situation situation) {
            if (!situation.stopped().isEmpty()
                    || stopped.stream().anyMatch(unit -> unit.endsWith(" db") && !unit.equals(host.name() + " db"))) {
                return new GuardVerdict.Denied(
                        GuardVerdict.Reason.PEERS_UNHEALTHY, "no quorum would remain", "", ModuleCall.nothing());
            }
            Act transfer = Act.quiet(Act.Kind.CHANGE, "leadership", "transfer");
            return isLeader(host)
                    ? new GuardVerdict.Denied(
                            GuardVerdict.Reason.LEADER, "it leads", "", ModuleCall.nothing(), Optional.of(transfer))
                    : new GuardVerdict.Allowed(ModuleCall.nothing());
        }

        @Override
        public void prepare(HostAccess host, Act remedy) {
            log.add(host.name() + " transfer");
            leader = "";
        }

        @Override
        public boolean awaitBack(HostAccess host) {
            return !new FakeHost(host.name()).presence("db").equals("NONE");
        }
    }

    private final class FakeHost implements HostAccess {
        private final String name;

        FakeHost(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public ScriptResult run(Script script) throws Failure {
            List<String> words = script.parameters().stream()
                    .map(value -> value instanceof Value.Scalar scalar ? scalar.written() : "")
                    .toList();
            String out = "";
            if (script.text().contains("# The status of a unit")) {
                out = status(unit(words.getFirst()));
            } else if (script.text().contains("Populated=yes")) {
                processQueries.incrementAndGet();
                out = words.stream().map(word -> processes(unit(word))).collect(Collectors.joining());
            } else if (script.text().contains("# Runs a job of a unit")) {
                job(words.get(1), unit(words.getFirst()));
            } else if (words.contains("systemctl")) {
                job(words.get(words.size() - 2), words.getLast());
            } else if (script.text().contains("/proc/uptime")) {
                out = "1000\n";
            }
            requireReachable(name);
            return new ScriptResult(0, out, "");
        }

        private static String unit(String name) {
            return name.replace(".service", "");
        }

        private void job(String verb, String unit) {
            log.add(name + " " + verb + " " + unit);
            if (verb.equals("stop")) {
                stopped.add(name + " " + unit);
            } else {
                stopped.remove(name + " " + unit);
                startedAt.put(name + " " + unit, monotonic());
            }
        }

        private String presence(String unit) {
            Duration start = startedAt.get(name + " " + unit);
            boolean exited = start != null && monotonic().minus(start).compareTo(lifetime) >= 0;
            if (exited || unit.equals("oneshot") || stopped.contains(name + " " + unit)) {
                return "NONE";
            }
            return unit.equals("daemon") ? "CGROUP_ONLY" : "MAIN";
        }

        private String activeState(String unit) {
            if (stopped.contains(name + " " + unit)) {
                return "inactive";
            }
            return unit.equals("db") && presence(unit).equals("NONE") ? "failed" : "active";
        }

        private String invocation(String unit) {
            return startedAt.containsKey(name + " " + unit) ? "new" : "old";
        }

        private String processes(String unit) {
            return status(unit) + "NRestarts=0\n" + (presence(unit).equals("CGROUP_ONLY") ? "Populated=yes\n" : "");
        }

        private String status(String unit) {
            return "--\nId=%s.service\nLoadState=loaded\nActiveState=%s\nMainPID=%d\nInvocationID=%s\n"
                    .formatted(unit, activeState(unit), presence(unit).equals("MAIN") ? 7 : 0, invocation(unit));
        }

        @Override
        public void upload(Upload upload) {}

        @Override
        public Optional<byte[]> read(String path, long limit) {
            return Optional.empty();
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConnectionCache connectionCache() {
            return new ConnectionCache();
        }
    }

    /** Returns a play for all hosts. Its keywords are separated by commas, and each task is a flow mapping's content. */
    static String play(String keywords, String... tasks) {
        return Stream.of(tasks)
                .collect(Collectors.joining(
                        "}, {",
                        "- {hosts: db, gather_facts: false, " + (keywords.isEmpty() ? "" : keywords + ", ")
                                + "tasks: [{",
                        "}]}\n"));
    }
}
