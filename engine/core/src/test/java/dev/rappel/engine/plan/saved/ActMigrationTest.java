package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.PackageChange;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ActMigrationTest {
    private static JsonNode upgraded(String act) {
        JsonNode tree = JsonMapper.shared().readTree("{\"acts\": [" + act + "]}");
        ActMigration.upgrade(tree);
        return tree.at("/acts/0");
    }

    @Test
    void the_versions_of_packages_get_todays_form() {
        JsonNode act = upgraded("""
            {"kind": "change", "subject": "packages", "details": {
              "kernel": "Optional.empty Optional[6.2], Optional[6.0] Optional.empty",
              "curl": "Optional[1:7.88-1] Optional[1:7.88-2]"}}""");

        assertThat(act.at("/details/curl").asString())
                .isEqualTo(new PackageChange("curl", "1:7.88-1", "1:7.88-2", List.of()).detail());
        assertThat(act.at("/details/kernel").asString()).isEqualTo("absent → 6.2, 6.0 → absent");
        assertThat(act.get("packages").findValuesAsString("after")).containsExactly("1:7.88-2", "6.2", "");
    }

    @Test
    void only_the_step_that_did_nothing_is_dropped() {
        String act = """
            {"kind": "change", "subject": "ann", "steps": [
              {"run": {"parameters": ["%s", "ann"]}}, {"run": {"parameters": ["age", "ann", "-M", "9"]}}]}""";

        assertThat(upgraded(act.formatted("keep")).get("steps")).hasSize(1);
        assertThat(upgraded(act.formatted("password")).get("steps")).hasSize(2);
    }
}
