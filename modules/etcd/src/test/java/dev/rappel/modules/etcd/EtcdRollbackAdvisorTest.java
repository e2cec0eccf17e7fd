package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class EtcdRollbackAdvisorTest {
    @Test
    void a_version_change_returns_to_its_first_minor_version_or_to_the_previous_patch() {
        assertThat(ofFirstStep("3.7", "3.6").variables()).containsExactly("etcd_target=3.7");
        assertThat(ofFirstStep("3.6", "3.6").variables()).containsExactly("etcd_target=OLD_VERSION");
        assertThat(ofFirstStep("3.6", "3.6").inputs()).hasSize(1);
    }

    private static RollbackRecipe ofFirstStep(String from, String to) {
        Map<String, Value> variables = Map.of(
                "etcd_archives",
                new Value.Text("releases"),
                "first",
                new ResultBuilder().put("from", from).put("to", to).fields());
        return new EtcdRollbackAdvisor()
                .advise(Set.of(), name -> Optional.ofNullable(variables.get(name)))
                .orElseThrow();
    }
}
