package dev.rappel.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class LabConditionTest {
    @Test
    void root_needs_docker_or_a_way_to_install_it() {
        assertThat(LabCondition.evaluate(true, "docker"::equals, true).isDisabled())
                .isFalse();
        assertThat(LabCondition.evaluate(true, "apt-get"::equals, true).isDisabled())
                .isFalse();
        assertThat(LabCondition.evaluate(true, _ -> false, false).getReason())
                .get()
                .asString()
                .contains("needs Docker");
    }

    @Test
    void root_in_an_ordinary_container_lacks_a_capability() {
        assertThat(LabCondition.grantsAdministration("CapEff:\t000001ffffffffff"))
                .isTrue();
        assertThat(LabCondition.grantsAdministration("CapEff:\t00000000a80425fb"))
                .isFalse();
        assertThat(LabCondition.grantsAdministration("CapBnd:\t000001ffffffffff"))
                .isFalse();
    }

    @Test
    void another_user_is_skipped_unless_labs_are_required() {
        assertThat(LabCondition.evaluate(false, _ -> true, false).isDisabled()).isTrue();
        assertThatThrownBy(() -> LabCondition.evaluate(false, _ -> true, true)).hasMessageContaining("root");
    }
}
