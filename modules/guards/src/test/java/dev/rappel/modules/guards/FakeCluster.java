package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Hosts a, b, c and so on, each with a server whose state a test sets, as seen by one run. */
final class FakeCluster implements GuardSettings {

    static final String UNIT = "ledgerd.service";

    private static final String EVIDENCE = "print evidence";

    static final String FILE = """
            service: ledger
            process: '^ledgerd$'
            units: [ledgerd.service]
            variables:
              ledger_port: {default: 7400}
              ledger_token: {secret: true}
            probe: query
            keys:
              answer: {role: text, lag: int}
            healthy: m.role in ['leader', 'follower'] && m.lag < 100
            leader: m.role == 'leader'
            spare:
              it is not busy: self.role != 'busy'
              a majority remains: 2 * size(rest) > size(members)
            spare_timeout: 0s
            start_deadline: 0s
            """;

    /** By host: what the server answers, or one of stopped, hung, locked (the probe fails there) and standalone. */
    final Map<String, String> roles = Collections.synchronizedMap(new TreeMap<>());

    final Map<String, Value> variables = new HashMap<>();
    final Set<String> excluded = new HashSet<>();
    final Set<String> pending = new HashSet<>();

    /** The hosts whose server was stopped when the job began. */
    final Set<String> installed = new HashSet<>();

    final List<Script> scripts = new CopyOnWriteArrayList<>();

    /** What the guard has extended its verdicts by. Each successful probe reports 13 seconds. */
    final List<Duration> extensions = new CopyOnWriteArrayList<>();

    private final Map<Object, Object> runScoped = new ConcurrentHashMap<>();
    private final VirtualTimeHost clock = new VirtualTimeHost();
    private DeclaredGuard guard;
    private final boolean answersLocally;
    String id = "c1";
    boolean handoverWorks = true;
    boolean planning;
    String evidence = "";
    String extraLines = "";
    Runnable onPause = () -> {};

    FakeCluster(String extraKeys, String... roles) {
        guard = read(FILE + extraKeys);
        answersLocally = extraKeys.contains("probe_peers");
        for (String role : roles) {
            this.roles.put(Character.toString('a' + this.roles.size()), role);
        }
    }

    /** Returns a cluster whose guard is bundled, and not named. */
    static FakeCluster detected(String extraKeys, String... roles) {
        FakeCluster cluster = new FakeCluster(extraKeys, roles);
        String file = FILE.replace("keys:\n", "keys:\n  out: {empty: bool}\n") + extraKeys;
        cluster.guard = new DetectingGuard(
                new BundledService(
                        ServiceSignature.of(((FileGuard) read(file)).file().document()),
                        "ledger",
                        List.of(),
                        name -> name.endsWith(".sh") ? EVIDENCE : file),
                List.of());
        return cluster;
    }

    static DeclaredGuard read(String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        List<DeclaredGuard> guards = new YamlGuardFormat().read(new SourceText("ledger.yml", text), problems);
        assertThat(problems.sorted()).isEmpty();
        return guards.getFirst();
    }

    DeclaredGuard guard() {
        return guard;
    }

    List<ServiceMember> affected(String name) throws Failure, InterruptedException {
        List<Disruption.Target> targets = List.of(new Disruption.Unit(UNIT));
        return guard.awaitAffectedMembers(
                host(name), targets, this, host(name).run(guard.detection(name, targets, this)));
    }

    ServiceMember member(String name) throws Failure, InterruptedException {
        return affected(name).getFirst();
    }

    GuardVerdict verdict(String name, ServiceMember.Purpose purpose) throws Failure, InterruptedException {
        return verdict(member(name), name, purpose);
    }

    GuardVerdict verdict(ServiceMember member, String name, ServiceMember.Purpose purpose)
            throws Failure, InterruptedException {
        return member.canSpare(host(name), new ServiceMember.Situation(purpose, false, List.of(), List.of()));
    }

    @Override
    public <R extends Record> R fromVariables(Class<R> type, String host) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Record> taskArguments(String host) {
        return Optional.empty();
    }

    @Override
    public Optional<Value> variable(String name, String host, boolean secret) {
        return Optional.ofNullable(variables.get(name));
    }

    @Override
    public List<List<String>> likelyPeers(String host, Set<String> names) {
        return List.of(
                roles.keySet().stream().filter(other -> !other.equals(host)).toList());
    }

    @Override
    public boolean wasStoppedAtFirst(String host, String unit) {
        return installed.contains(host);
    }

    HostAccess host(String name) {
        return new Host(name);
    }

    private ScriptResult reply(String name, Script script) {
        scripts.add(script);
        String role = roles.getOrDefault(name, "stopped");
        if (script.text().equals(ServerProcesses.SCRIPT) || script.text().equals(BundledDetection.SCRIPT)) {
            String found = role.equals("stopped")
                    ? "unit Id=ledgerd.service ActiveState=inactive Job= UnitFileState=enabled\n"
                    : "process 9 1 ledgerd.service ledgerd\naffected ledgerd.service\n";
            return new ScriptResult(0, "service ledger\n" + found, "");
        }
        if (script.text().contains(EVIDENCE)) {
            return new ScriptResult(0, evidence, "");
        }
        if (script.environment().get("SUCCESSOR") instanceof Value.Text(String successor)) {
            if (handoverWorks) {
                roles.put(name, "follower");
                roles.put(successor, "leader");
            }
            return new ScriptResult(0, "", "");
        }
        return switch (role) {
            case "locked" -> new ScriptResult(1, "", "access denied\n");
            case "sharded" -> new ScriptResult(78, "", "shards are not supported\n");
            case "standalone" -> new ScriptResult(0, "standalone\n", "");
            default -> new ScriptResult(0, extraLines + listing(name) + "\nrappel-uptime 500 1800\n", "");
        };
    }

    private String listing(String self) {
        StringBuilder lines =
                new StringBuilder("cluster: " + id + "\nself: " + self + "\nsize: " + roles.size() + "\n");
        roles.forEach((name, role) -> {
            if (!answersLocally || name.equals(self)) {
                lines.append("member: ").append(name).append('\n');
                if (!Set.of("stopped", "hung").contains(role)) {
                    lines.append("role: ")
                            .append(role.equals("locked") ? "follower" : role)
                            .append("\nlag: 0\n");
                }
            }
        });
        return lines.toString();
    }

    private final class Host extends LocalHost {
        private final String name;

        Host(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public ScriptResult run(Script script) {
            return reply(name, script);
        }

        @Override
        public List<HostAccess> partitionHosts() {
            return roles.keySet().stream()
                    .filter(other -> !excluded.contains(other))
                    .map(FakeCluster.this::host)
                    .toList();
        }

        @Override
        public HostAccess excludedHost(String other, Duration connectTimeout) {
            return host(other);
        }

        @Override
        public boolean isPending(String other) {
            return pending.contains(other);
        }

        @Override
        public <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
            return type.cast(runScoped.computeIfAbsent(key, _ -> create.get()));
        }

        @Override
        public void extendVerdict(Duration queryTime) {
            extensions.add(queryTime);
        }

        @Override
        public boolean isPlanning() {
            return planning;
        }

        @Override
        public void pause(Duration time) {
            clock.pause(time);
            onPause.run();
        }

        @Override
        public Duration monotonicTime() {
            return clock.monotonicTime();
        }
    }
}
