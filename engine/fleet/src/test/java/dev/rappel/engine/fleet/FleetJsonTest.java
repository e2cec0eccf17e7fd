package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The format of a fleet log stays that of the released version. */
final class FleetJsonTest {
    /** Written by e2c3ee61: cluster b fails, a loses its change, and a resumed run finishes both. */
    private static final Path RELEASED = Path.of("src/test/resources/released/fleet.jsonl");

    /** The fields that the released log lacks. The first service is in the released form, the second in today's. */
    private static final String WITH_SERVICES = """
            {"at":"2026-01-01T00:00:00Z","event":"updated","clusters":[{"cluster":"a","state":"unhealthy","wave":1,\
            "shard":2,"took":1.5,"runs":["r1"],\
            "next":[{"purpose":"resume","arguments":["resume","r1"],"line":"rappel resume r1","inputs":[]}],\
            "services":[{"host":"h1","unit":"db.service","member":true,"restarts":3},\
            {"host":"h2","unit":"web.service","member":false,"restarts":0,"invocation":"4f2a","needs_process":true,\
            "failed_dependents":["job.service"]}],"cluster_ids":["x","y"],"footprint":{"2":"ab","10":""}}]}""";

    private final FleetJson json = new FleetJson(new KnownSecrets());

    @Test
    void a_released_log_is_written_again_field_for_field() throws IOException {
        List<String> lines = Files.readAllLines(RELEASED);
        assertThat(lines).hasSize(17);
        for (String line : lines) {
            assertThat(tree(json.write(read(line)).toString())).isEqualTo(tree(line));
        }
        assertThat(tree(json.write(read(WITH_SERVICES)).toString())).isEqualTo(tree(WITH_SERVICES));
    }

    @Test
    void reads_the_start_of_a_released_log() throws IOException {
        var started = (FleetEntry.Started) read(Files.readAllLines(RELEASED).getFirst());
        assertThat(started.by()).isEqualTo("operator on control");
        assertThat(started.shards()).isEqualTo(1);
        assertThat(started.request().each()).isEqualTo("cluster");
        assertThat(started.request().clusters()).containsExactly("a", "b");
        assertThat(started.policy())
                .isEqualTo(new RolloutPolicy(new WaveSizes(List.of("1", "100%")), 10, 0, Duration.ofSeconds(1)));
        assertThat(started.revision().orElseThrow().files())
                .extracting(Plan.FileHash::path)
                .containsExactly("/srv/site/hosts.ini", "/srv/site/site.yml");
    }

    @Test
    void reads_the_clusters_of_a_released_log() throws IOException {
        List<String> lines = Files.readAllLines(RELEASED);
        assertThat(cluster(lines.get(8)).failure().map(Failure::what)).contains("h2: `false` exited with status 1");
        ClusterRecord redone = cluster(lines.get(13));
        assertThat(redone.state()).isEqualTo(ClusterRecord.State.DONE);
        assertThat(redone.wave()).isEqualTo(1);
        assertThat(redone.took()).isEqualTo(Duration.ofMillis(310));
        assertThat(redone.runs()).containsExactly("20261231-184332-TLV");
        assertThat(redone.supersededRuns()).containsExactly("20261231-184328-5Z6");
        assertThat(redone.baseline().footprint()).contains(new Footprint(Map.of(0L, "eb8a4382df4447acd80b1b0e")));
    }

    @Test
    void reads_services_with_and_without_an_invocation() throws IOException {
        var released = new ServiceInstance(Optional.of("db.service"), "", OptionalInt.of(3), false, List.of());
        var current = new ServiceInstance(
                Optional.of("web.service"), "4f2a", OptionalInt.of(0), true, List.of("job.service"));
        assertThat(cluster(WITH_SERVICES).baseline().services())
                .containsExactly(
                        new RunningService("h1", "db.service", true, released),
                        new RunningService("h2", "web.service", false, current));
    }

    @Test
    void the_printed_form_of_a_cluster_has_no_baseline() throws IOException {
        assertThat(json.write(cluster(WITH_SERVICES)).propertyNames())
                .containsExactlyInAnyOrder("cluster", "state", "wave", "shard", "took", "runs", "next");
    }

    @Test
    void rejects_another_format_and_an_unknown_event() throws IOException {
        String started = Files.readAllLines(RELEASED).getFirst();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(started.replaceFirst("\"format\":1", "\"format\":2")))
                .withMessageContaining("it has format 2");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(started.replace("started", "paused")))
                .withMessage("unknown event \"paused\"");
    }

    private static ClusterRecord cluster(String line) throws IOException {
        return ((FleetEntry.Updated) read(line)).clusters().getFirst();
    }

    private static FleetEntry read(String line) throws IOException {
        return FleetJson.read(JsonMapper.shared().readTree(line));
    }

    private static JsonNode tree(String line) throws IOException {
        // The plan has a format of its own.
        return ((ObjectNode) JsonMapper.shared().readTree(line)).without("plan");
    }
}
