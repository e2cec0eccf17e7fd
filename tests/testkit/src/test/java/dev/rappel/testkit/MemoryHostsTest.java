package dev.rappel.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MemoryHostsTest {
    private static final String PLAYBOOK = "- {hosts: all, tasks: [upgrade: {}]}";
    private static final String MARKER = "/upgraded";
    private static final ScriptResult OK = new ScriptResult(0, "", "");

    private final List<Duration> peerPauses = new ArrayList<>();
    private final MemoryHosts hosts = new MemoryHosts("a\nb\n", new Upgrade(), new Guard());

    @BeforeEach
    void answerScripts() {
        for (MemoryHost host : hosts.all()) {
            host.onScript("upgrade", _ -> {
                host.files().put(MARKER, "");
                return OK;
            });
            host.onScript("downgrade", _ -> {
                host.files().remove(MARKER);
                return OK;
            });
        }
    }

    @Test
    void a_cluster_is_reserved_and_rolled() throws Exception {
        hosts.run(PLAYBOOK);
        assertThat(hosts.all()).allMatch(host -> host.files().containsKey(MARKER));
    }

    @Test
    void all_hosts_of_a_run_share_its_virtual_clock() throws Exception {
        hosts.run(PLAYBOOK);
        assertThat(peerPauses).containsOnly(Duration.ofMinutes(10));
    }

    @Test
    void a_failed_change_is_rolled_back() {
        for (MemoryHost host : hosts.all()) {
            host.onScript("upgrade", _ -> {
                host.files().put(MARKER, "");
                return new ScriptResult(1, "", "disk full");
            });
        }
        assertRunFails(Failure.Kind.PUT_BACK);
    }

    @Test
    void an_unreachable_host_stops_the_run() {
        hosts.host("b").setReachable(false);
        assertRunFails(Failure.Kind.UNREACHABLE);
    }

    @Test
    void an_invalid_playbook_is_rejected() {
        assertThatThrownBy(() -> hosts.run("- {hosts: all, tasks: [upgrad: {}]}"))
                .hasMessageContaining("upgrad");
    }

    private void assertRunFails(Failure.Kind kind) {
        assertThatThrownBy(() -> hosts.run(PLAYBOOK))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
        assertThat(hosts.all()).allMatch(host -> host.files().isEmpty());
    }

    private static Script script(String text) {
        return Script.of(text, Duration.ofMinutes(1));
    }

    public record NoArguments() {}

    private static final class Upgrade implements Module<NoArguments, Boolean>, ModuleSource {
        private static final ModuleSpec<NoArguments> SPEC = ModuleSpec.of("upgrade", NoArguments.class, "", "");

        @Override
        public String name() {
            return "the test";
        }

        @Override
        public List<ModuleRegistration> modules() {
            return List.of(new ModuleRegistration(SPEC, () -> this));
        }

        @Override
        public ModuleSpec<NoArguments> spec() {
            return SPEC;
        }

        @Override
        public ObservationMethod<Boolean> observe(ModuleCall<NoArguments> call) {
            return new ObservationMethod.Direct<>(host -> host.read(MARKER, 1).isPresent());
        }

        @Override
        public Change<Boolean> diff(Boolean upgraded, ModuleCall<NoArguments> call) {
            Act act = Act.quiet(Act.Kind.INTERRUPT, "db", "upgrade", new Step.Run(script("upgrade")))
                    .withAddedEffects(List.of(new Disruption(new Disruption.Unit("db"), Disruption.Extent.TEMPORARY)));
            return upgraded ? new Change.None<>() : new Change.Some<>(List.of(act), true, Set.of());
        }

        @Override
        public Undo undo(Boolean before, ModuleCall<NoArguments> call, Change.Some<Boolean> change) {
            return new Undo.Steps(List.of(new Step.Run(script("downgrade"))));
        }

        @Override
        public Value.MapValue result(Boolean upgraded, ModuleCall<NoArguments> call) {
            return ModuleCall.nothing();
        }
    }

    private final class Guard implements ServiceGuard, ServiceMember {
        @Override
        public String service() {
            return "db";
        }

        @Override
        public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
            return script(":");
        }

        @Override
        public List<ServiceMember> affectedMembers(
                HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected) {
            return List.of(this);
        }

        @Override
        public Optional<ServiceCluster> cluster(HostAccess host) {
            return Optional.of(new ServiceCluster(2, Set.of("a", "b"), Optional.empty()));
        }

        @Override
        public Optional<String> clusterId() {
            return Optional.of("blue");
        }

        @Override
        public String unit() {
            return "db";
        }

        @Override
        public boolean isLeader(HostAccess host) {
            return false;
        }

        @Override
        public boolean isStartedBy(Disruption.Target target) {
            return true;
        }

        @Override
        public GuardVerdict canSpare(HostAccess host, Situation situation) {
            return new GuardVerdict.Allowed(ModuleCall.nothing());
        }

        @Override
        public void prepare(HostAccess host, Act remedy) {}

        @Override
        public boolean awaitBack(HostAccess host) throws InterruptedException {
            for (HostAccess peer : host.partitionHosts()) {
                Duration start = host.monotonicTime();
                peer.pause(Duration.ofMinutes(10));
                peerPauses.add(host.monotonicTime().minus(start));
            }
            return true;
        }
    }
}
