package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class ServerProcessesTest {

    private static ServerProcesses parse(String output) throws Failure {
        return ServerProcesses.parse("ledger", "a", new ScriptResult(0, output, ""));
    }

    private static ServiceSignature signature(String service, String pattern, String library) {
        return new ServiceSignature(service, pattern, library, List.of(), false);
    }

    private static List<String> detected(
            List<ServiceSignature> services, List<String> claimed, List<Disruption.Target> targets) throws Exception {
        ScriptResult result = new LocalHost().run(BundledDetection.script(services, claimed, targets));
        return services.stream()
                .map(ServiceSignature::service)
                .filter(service -> {
                    ServerProcesses processes = BundledDetection.parse(service, result);
                    return !processes
                            .affectedAmong(processes.pids().keySet(), targets)
                            .isEmpty();
                })
                .toList();
    }

    @Test
    void forks_and_wrappers_are_not_servers() throws Exception {
        assertThat(parse("""
                        process 10 1 a.service sudo
                        process 11 10 a.service java
                        process 12 11 a.service java
                        process 20 1 b.service my server
                        """).pids())
                .containsExactly(Map.entry("a.service", List.of("11")), Map.entry("b.service", List.of("20")));
    }

    @Test
    void a_running_unit_without_a_matching_process_cannot_be_queried() throws Exception {
        FakeCluster cluster = new FakeCluster("", "leader");
        ServerProcesses processes = parse("unit Id=ledgerd.service ActiveState=active SubState=running\n");
        ServerQuery query = new ServerQuery(((FileGuard) cluster.guard()).file(), cluster, cluster.host("a"));
        assertThat(query.probe(processes, FakeCluster.UNIT).sighting()).isInstanceOf(Sighting.Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "ActiveState=failed Job=, true",
        "ActiveState=inactive Job=41, false",
        "ActiveState=activating SubState=auto-restart Job=, false",
        "ActiveState=active SubState=exited ControlGroup= Job=, true",
        "ActiveState=active SubState=exited ControlGroup=/system.slice/a.service Job=, false",
        "'', false",
    })
    void a_unit_is_stopped_only_if_nothing_will_start_it(String properties, boolean stopped) {
        assertThat(ServerProcesses.UnitState.parse(properties).isStopped()).isEqualTo(stopped);
    }

    @Test
    void a_real_process_is_found_and_probed(@TempDir Path directory) throws Exception {
        String argument = directory.resolve("ledgerd").toString();
        String pattern = "^" + argument + "$";
        LocalHost host = new LocalHost();
        DeclaredGuard guard = FakeCluster.read(
                FakeCluster.FILE
                        .replace("^ledgerd$", pattern)
                        .replace("units: [ledgerd.service]\n", "functions: 'line() { echo \"$1: $2\"; }'\n")
                        .replace(
                                "probe: query",
                                "probe: line cluster \"$ledger_token\"; line self $PID; line member $PID; line role leader; line lag 0"));
        FakeCluster settings = new FakeCluster("");
        settings.variables.put("ledger_token", new Value.Text("$(exit) 'x'"));
        List<ServiceSignature> services = List.of(
                signature("ledger", pattern, ""),
                signature("other", pattern + "x", ""),
                signature("loaded", pattern, "[stack]"),
                signature("not_loaded", pattern, "libgalera"));
        List<Disruption.Target> reboot = List.of(new Disruption.WholeHost());
        assertThat(guard.inspect(host, settings)).isEmpty();
        assertThat(host.run(BundledDetection.script(services, List.of(), reboot))
                        .out())
                .isEmpty();

        Process server = new ProcessBuilder("sh", "-c", "read -r line", argument).start();
        try {
            assertThat(guard.inspect(host, settings).getFirst().state())
                    .isInstanceOfSatisfying(GuardReport.Clustered.class, state -> {
                        assertThat(state.id()).isEqualTo("$(exit) 'x'");
                        assertThat(state.self()).isEqualTo(Long.toString(server.pid()));
                    });
            assertThat(detected(services, List.of(), reboot)).containsExactly("ledger", "loaded");
            assertThat(detected(services, List.of(), List.of(new Disruption.Unit("web.service"))))
                    .isEmpty();
            assertThat(detected(services, List.of(pattern), reboot))
                    .as("left to a named guard")
                    .isEmpty();
        } finally {
            server.destroy();
        }
    }

    @Test
    void measuring_a_probe_keeps_its_output_and_status() throws Exception {
        ScriptResult reply =
                new LocalHost().run(Script.of(ProbeTime.measuring("(printf 'a: b'; exit 3)"), Duration.ofMinutes(1)));
        assertThat(reply.out()).contains("rappel-uptime");
        assertThat(new ProbeTime().record(reply)).isEqualTo(new ScriptResult(3, "a: b", ""));
    }

    @Test
    void a_pattern_that_grep_rejects_is_an_error() throws Exception {
        ScriptResult reply = new LocalHost().run(ServerProcesses.script("[[:nothing:]]", List.of(), List.of()));
        assertThatThrownBy(() -> ServerProcesses.parse("ledger", "a", reply)).hasMessageContaining("cannot determine");
    }
}
