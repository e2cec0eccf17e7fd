package dev.rappel.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.UpcomingStart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandOutlinerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            systemctl restart db                                  # restart db.service # false
            sudo -n systemctl daemon-reload && service db restart # restart db.service # false
            systemctl start db >/dev/null 2>&1                    # start db.service   # false
            systemctl stop db; sleep 2; systemctl start db        # restart db.service # false
            systemctl stop db; mv /a /b; systemctl start db       # restart db.service # true
            systemctl restart db && /opt/notify                   # restart db.service # false
            echo x >> /etc/db; systemctl restart db               # restart db.service # true
            curl -fsS lb/drain; systemctl restart db              # restart db.service # false
            curl -fo /bin/db mirror/db; systemctl restart db      # restart db.service # true
            bash -c 'timeout 30 systemctl try-restart db'         # restart db.service # false
            docker restart -t 5 db                                # restart db         # false
            podman container start db                             # start db           # false
            sleep 2 && shutdown -r now                            # restart host       # false
            systemctl stop db; docker stop db                     # ``                 # false
            systemctl reload db                                   # ``                 # false
            """)
    void finds_the_starts_and_whether_an_edit_precedes_them(String script, String starts, boolean editsFirst) {
        Act act = outline(script, Optional.empty());

        assertThat(describe(act)).isEqualTo(starts);
        assertThat(act.effects(CommandOutline.class).map(CommandOutline::editsBeforeStart))
                .containsExactly(editsFirst);
    }

    @Test
    void a_declared_interruption_may_be_a_restart_unless_the_text_stops_the_unit() {
        Optional<Disruption.Target> declared = Optional.of(new Disruption.Unit("db.service"));

        assertThat(describe(outline("/opt/bounce", declared))).isEqualTo("restart db.service");
        assertThat(describe(outline("systemctl stop db", declared))).isEmpty();
    }

    private static Act outline(String script, Optional<Disruption.Target> declared) {
        return Act.quiet(Act.Kind.CHANGE, "", "")
                .withEffects(CommandOutliner.effects(List.of("sh", "-c", script), "", declared));
    }

    private static String describe(Act act) {
        return UpcomingStart.startsOf(List.of(act)).stream()
                .map(start -> (start.restarts() ? "restart " : "start ")
                        + switch (start.target()) {
                            case Disruption.Unit(String name) -> name;
                            case Disruption.Container(String name) -> name;
                            case Disruption.WholeHost() -> "host";
                        })
                .collect(Collectors.joining(", "));
    }
}
