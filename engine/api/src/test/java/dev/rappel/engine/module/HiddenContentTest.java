package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HiddenContentTest {
    @Test
    void without_context_only_the_settings_that_change_are_visible() {
        String unit = "[Service]\nEnvironment=\"DSN=user pw7\" TOKEN=t7 ETCD_LOG_LEVEL=%s\nUser=etcd\n";
        Act.Difference whole =
                new Act.Difference(new Value.Text(unit.formatted("info")), new Value.Text(unit.formatted("warn")));
        Act act = new Act(Act.Kind.CHANGE, "etcd.service", "content", Optional.of(whole), false, List.of())
                .withEffects(List.of(HiddenContent.CONTEXT));

        assertThat(HiddenContent.visible(act))
                .contains(new Act.Difference(
                        new Value.Text("… ETCD_LOG_LEVEL=info\n"), new Value.Text("… ETCD_LOG_LEVEL=warn\n")));
    }
}
