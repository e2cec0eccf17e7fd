package dev.rappel.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InitialServicesTest {
    private static final List<Entry> CHANGES = List.of(new Entry(
            3,
            new Place(0, 0, 0, "h1", "task"),
            Invocation.unidentified(Optional.empty(), "h1", RunAs.LOGIN),
            Entry.UNKNOWN_BATCH,
            new Entry.Intent(
                    List.of(Act.quiet(Act.Kind.CHANGE, "db.service", "stop")),
                    new Undo.Nothing(),
                    false,
                    Optional.empty()),
            Entry.Progress.NONE));

    private static HostRecord running(long position, String unit) {
        HostRecord.State state = new HostRecord.State(InitialServices.RUNNING, Map.of(unit, "0a1b"));
        return new HostRecord("h1", "h1", HostRecord.Moment.BEFORE, List.of(state)).at(position);
    }

    private static boolean wasStopped(String host, HostRecord... records) {
        return InitialServices.wasStopped(CHANGES, List.of(records), host, "db.service");
    }

    @Test
    void the_record_before_the_first_change_decides() {
        assertThat(wasStopped("h1", running(3, "ssh.service"), running(4, "db.service")))
                .isTrue();
        assertThat(wasStopped("h1", running(3, "db.service"), running(4, "ssh.service")))
                .isFalse();
    }

    @Test
    void without_such_a_record_the_service_counts_as_running() {
        assertThat(wasStopped("h1")).isFalse();
        assertThat(wasStopped("h1", running(4, "ssh.service"))).isFalse();
        assertThat(wasStopped("h2", running(3, "ssh.service"))).isFalse();
    }
}
