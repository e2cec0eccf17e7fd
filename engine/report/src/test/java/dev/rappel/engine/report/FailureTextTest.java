package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailureTextTest {
    private final FailureText text = new FailureText(Samples.plain());

    @Test
    void shows_what_why_evidence_and_help_each_on_its_own() {
        Failure failure = Failure.of(Failure.Kind.FAILED, "member etcd2 did not start")
                .why("exit status 1")
                .evidence(List.of("first", "second"))
                .help("look at its journal:\nrappel lab ssh etcd2");
        assertThat(text.lines("rappel: ", failure))
                .containsExactly(
                        "rappel: member etcd2 did not start",
                        "  why:  exit status 1",
                        "        | first",
                        "        | second",
                        "  help: look at its journal:",
                        "        rappel lab ssh etcd2");
    }

    @Test
    void omits_empty_parts_and_control_characters() {
        assertThat(text.lines("rappel: ", Failure.of(Failure.Kind.USAGE, "no \033[2Jlab")))
                .singleElement()
                .asString()
                .startsWith("rappel: no ")
                .doesNotContain("\033");
    }
}
