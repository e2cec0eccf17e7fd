package dev.rappel.testkit;

import dev.rappel.engine.Session;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** An inventory of {@link MemoryHost}s, on which the real engine plans and runs playbooks. Waits take no time. */
public final class MemoryHosts {
    private static final int FORKS = 1;
    private static final String PLAYBOOK = "playbook.yml";

    private final Inventory inventory;
    private final List<MemoryHost> hosts;
    private final Modules modules;

    /**
     * @param inventory an inventory in INI format
     * @param source the only modules that playbooks can use
     */
    public MemoryHosts(String inventory, ModuleSource source, ServiceGuard... guards) {
        DiagnosticCollector problems = new DiagnosticCollector();
        this.inventory = InventoryReader.read(new SourceText("hosts.ini", inventory), problems);
        requireValid(problems);
        this.hosts = this.inventory.hosts().stream()
                .map(Host::name)
                .map(MemoryHosts::boot)
                .toList();
        this.modules = Modules.from(List.of(source)).guardedBy(List.of(guards));
    }

    /** Creates a host that answers the engine's own scripts. */
    private static MemoryHost boot(String name) {
        MemoryHost host = new MemoryHost(name);
        host.onScript(":", _ -> new ScriptResult(0, "", ""));
        host.onScript(BackupIndex.PRUNE, _ -> new ScriptResult(0, "", ""));
        host.onScript(Hosts.UPTIME_SCRIPT, _ -> new ScriptResult(0, "1000\n", ""));
        return host;
    }

    /** Returns the hosts in inventory order. */
    public List<MemoryHost> all() {
        return hosts;
    }

    public MemoryHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown host " + name));
    }

    /**
     * Plans a playbook and runs the plan.
     *
     * @throws Failure of kind REFUSED if the plan is blocked, PUT_BACK if the run failed and was rolled back, or of
     *     any other kind that ends a run
     */
    public void run(String playbookText) throws Failure, InterruptedException {
        DiagnosticCollector problems = new DiagnosticCollector();
        List<Playbook> playbooks =
                List.of(new PlaybookReader(PlaybookContext.of(modules).with(inventory), problems)
                        .read(new SourceText(PLAYBOOK, playbookText), Path.of(PLAYBOOK)));
        Map<String, ConnectionSettings> connections = inventory.hosts().stream()
                .collect(Collectors.toMap(
                        Host::name, host -> ConnectionSettings.of(host, inventory.vars(host), problems)));
        requireValid(problems);

        KnownSecrets secrets = new KnownSecrets();
        CallResolver calls = new CallResolver(modules, connections, false, secrets, playbooks, Optional.empty());
        Session session = new Session(inventory, calls, new Connections(), FORKS);
        PlanRequest request =
                new PlanRequest(List.of(PLAYBOOK), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        Plan plan = new Plan(
                "TEST",
                Instant.EPOCH,
                request,
                List.of(),
                session.plan(playbooks).plays());
        for (PlannedOutcome outcome : plan.outcomes().toList()) {
            if (outcome instanceof PlannedOutcome.Blocked blocked) {
                throw Failure.of(Failure.Kind.REFUSED, blocked.what())
                        .why(blocked.why())
                        .help(blocked.help());
            }
        }

        RunSettings settings = new RunSettings(
                "test", "a test", FORKS, new VirtualTime(), Prompter.NON_INTERACTIVE, secrets, RunSettings.RECONNECT);
        Event.RunEnded end = session.runner(Journal.none(), _ -> {}, settings).run(plan, playbooks);
        if (end.failure().isPresent()) {
            throw end.failure().get();
        }
    }

    private static void requireValid(DiagnosticCollector problems) {
        if (problems.hasErrors()) {
            throw new IllegalArgumentException(
                    problems.sorted().stream().map(Diagnostic::title).collect(Collectors.joining("\n")));
        }
    }

    private final class Connections implements Hosts {
        @Override
        public HostAccess to(String name, RunAs runAs) throws Failure {
            MemoryHost host = host(name);
            host.requireReachable();
            return host;
        }

        @Override
        public void lock(String host, String holder) {}

        @Override
        public HostClaim claim(String name, HostClaim.Cluster cluster, HostClaim.Owner owner) throws Failure {
            host(name).requireReachable();
            return new UncontestedClaim(name);
        }
    }

    private record UncontestedClaim(String machine) implements HostClaim {
        @Override
        public String file() {
            return "";
        }

        @Override
        public boolean isContested() {
            return false;
        }

        @Override
        public void publish(Intent intent) {}

        @Override
        public boolean isHeld() {
            return true;
        }

        @Override
        public Script fence(Script script, Optional<String> onLapse) {
            return script;
        }

        @Override
        public boolean release() {
            return true;
        }

        @Override
        public void abandon() {}
    }

    private static final class VirtualTime implements TimeSource {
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
