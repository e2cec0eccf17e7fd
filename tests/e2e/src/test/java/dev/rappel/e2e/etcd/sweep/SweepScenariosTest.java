package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

final class SweepScenariosTest {
    @Test
    void every_shipped_playbook_for_a_cluster_has_a_scenario() throws IOException {
        try (Stream<Path> files = Files.list(Command.PLAYBOOKS)) {
            assertThat(SweepScenarios.ALL.stream().map(SweepScenario::playbook).distinct())
                    .as("playbooks registered in SweepScenarios")
                    .containsExactlyInAnyOrderElementsOf(
                            files.filter(file -> file.toString().endsWith(".yml") && !file.endsWith("first-try.yml"))
                                    // The scenario of its other name, etcd-downgrade-cancel, runs it.
                                    .filter(file -> !file.endsWith("etcd-back-to-3.7.yml"))
                                    .toList());
        }
    }

    @Test
    void points_are_the_first_and_last_occurrence_of_each_act() throws IOException {
        String events = """
            [{"event": "act_started", "play": 0, "task": 2, "host": "a", "title": "Snapshot"},
             {"event": "task_ended", "play": 0, "task": 2, "host": "a", "title": "Snapshot"},
             {"event": "act_ended", "play": 1, "host": "a", "title": "Restart"},
             {"event": "act_ended", "play": 1, "host": "b", "title": "Restart"},
             {"event": "act_ended", "play": 1, "host": "c", "title": "Restart"}]
            """;
        assertThat(SweepPoint.onFirstAndLastHost(JsonMapper.shared()
                        .readTree(events)
                        .valueStream()
                        .filter(SweepPoint::isPoint)
                        .map(new SweepPoint.Namer()::pointOf)
                        .toList()))
                .map(SweepPoint::toString)
                .containsExactly(
                        "act_started 2.0 Snapshot []: , host 1",
                        "act_ended 0.0 Restart []: , host 1",
                        "act_ended 0.0 Restart []: , host 3");
    }
}
