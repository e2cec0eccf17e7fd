package dev.rappel.engine.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.Planned;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which observations are batched into one round trip, and which are sent separately. */
final class TaskPrefetchTest {
    /** The scripts sent to h1, one list per round trip. */
    private final List<List<String>> asked = Collections.synchronizedList(new ArrayList<>());

    private final Observations observations = new Observations();
    private Optional<String> hangs = Optional.empty();

    private List<PlannedOutcome> plan(String tasks) throws Failure, InterruptedException {
        String playbook = "- hosts: h1\n  tasks:\n" + tasks.indent(4);
        return Planned.plays(playbook, Echo.ALL, hosts(), new KnownSecrets()).getFirst().tasks().stream()
                .flatMap(t -> t.hostPlans().stream())
                .flatMap(o -> o.iterations().stream())
                .toList();
    }

    @Test
    void the_observations_of_all_tasks_share_one_round_trip() throws Exception {
        List<PlannedOutcome> hostPlans = plan("""
            - echo: one
            - echo: two
            - echo: three
            """);
        assertThat(hostPlans).hasSize(3).allMatch(PlannedOutcome.Same.class::isInstance);
        assertThat(asked).containsExactly(List.of("one", "two", "three"));
    }

    @Test
    void an_observation_that_depends_on_an_earlier_task_is_sent_later() throws Exception {
        List<PlannedOutcome> hostPlans = plan("""
            - echo: one
              register: first
            - echo: "{{first.out}} more"
            - echo: three
              when: first.out == 'something else'
            - echo: four
            """);
        assertThat(hostPlans.get(2)).isInstanceOf(PlannedOutcome.Skipped.class);
        assertThat(asked).containsExactly(List.of("one", "four"), List.of("one more"));
    }

    @Test
    void a_failed_observation_affects_only_its_own_task() throws Exception {
        hangs = Optional.of("two");
        List<PlannedOutcome> hostPlans = plan("""
            - echo: one
            - echo: two
            - echo: three
            """);
        assertThat(hostPlans)
                .containsExactly(
                        new PlannedOutcome.Same(),
                        new PlannedOutcome.Blocked("two hangs", "", ""),
                        new PlannedOutcome.Same());
        assertThat(asked).containsExactly(List.of("one", "two", "three"), List.of("three"));
    }

    @Test
    void an_anticipated_script_is_sent_with_the_first_request_and_again_only_after_a_change() throws Exception {
        Script scan = Script.of("scan", Duration.ofSeconds(1));
        observations.anticipate(scan);

        plan("- echo: one\n- echo: two\n");
        plan("- echo: three\n- echo: four\n");
        observations.changed("h1");
        plan("- echo: five\n- echo: six\n");

        assertThat(asked)
                .containsExactly(
                        List.of("scan", "one", "two"), List.of("three", "four"), List.of("scan", "five", "six"));
        assertThat(observations.about("h1").find(scan, Observations.ANTICIPATED_LIFETIME, ScriptResult.class))
                .contains(new ScriptResult(0, "scan", ""));
    }

    private Hosts hosts() {
        return new Hosts() {
            @Override
            public HostAccess to(String host, RunAs privileges) {
                return new Listener(host);
            }

            @Override
            public void lock(String host, String holder) {}

            @Override
            public Observations observations() {
                return observations;
            }
        };
    }

    private final class Listener implements HostAccess {
        private final String name;

        Listener(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) throws Failure {
            asked.add(scripts.stream().map(Script::text).toList());
            for (Script script : scripts) {
                if (hangs.equals(Optional.of(script.text()))) {
                    throw Failure.of(Failure.Kind.FAILED, script.text() + " hangs");
                }
                replies.accept(new ScriptResult(0, script.text(), ""));
            }
        }

        @Override
        public ScriptResult run(Script script) throws Failure {
            List<ScriptResult> one = new ArrayList<>();
            observeAll(List.of(script), one::add);
            return one.getFirst();
        }

        @Override
        public void upload(Upload upload) {
            throw new IllegalStateException("a plan does nothing");
        }

        @Override
        public Optional<byte[]> read(String path, long limit) {
            return Optional.empty();
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) {
            throw new IllegalStateException("no ports here");
        }

        @Override
        public ConnectionCache connectionCache() {
            return new ConnectionCache();
        }
    }

    /** Echoes a word on the host and never reports a change. */
    private static final class Echo implements Module<Echo.Arguments, String> {
        record Arguments(@dev.rappel.engine.module.FreeForm String word) {}

        static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("echo", Arguments.class, "A word is said.", "")
                .results(new DeclaredOutput("out", ValueType.Simple.TEXT, "What was said."));

        static final Modules ALL = OnlyModule.of(new Echo());

        @Override
        public ModuleSpec<Arguments> spec() {
            return SPEC;
        }

        @Override
        public ObservationMethod<String> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Scripted<>(
                    Script.of(call.args().word(), Duration.ofSeconds(1)), ScriptResult::out);
        }

        @Override
        public Change<String> diff(String state, ModuleCall<Arguments> call) {
            return new Change.None<>();
        }

        @Override
        public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act) {
            return ModuleCall.nothing();
        }

        @Override
        public Undo undo(String before, ModuleCall<Arguments> call, Change.Some<String> change) {
            return new Undo.Nothing();
        }

        @Override
        public Value.MapValue result(String state, ModuleCall<Arguments> call) {
            LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
            fields.put("out", new Value.Text(state));
            return new Value.MapValue(fields);
        }
    }
}
