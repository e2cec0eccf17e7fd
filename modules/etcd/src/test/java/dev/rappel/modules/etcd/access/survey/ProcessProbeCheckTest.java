package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** NOT_RUNNING counts as evidence that a member is down, so nothing less may lead to it. */
final class ProcessProbeCheckTest {
    @ParameterizedTest
    @CsvSource({
        "0, property MainPID=0;property ActiveState=failed, NOT_RUNNING",
        "137, property MainPID=0;property ActiveState=failed, NO_PERMISSION",
        "0, property MainPID=0;property ActiveState=active, PROCESS_NOT_FOUND",
        "0, property MainPID=7;property ActiveState=activating, PROCESS_NOT_FOUND",
        "0, property LoadState=not-found;property ActiveState=inactive, UNIT_NOT_FOUND",
        "0, manifest /etcd.yaml;elsewhere servers https://a, NOT_RUNNING",
        "0, manifest /etcd.yaml;elsewhere server 7 process /data, PROCESS_NOT_FOUND",
        "0, standalone yes;container engine docker, NOT_RUNNING",
        "0, user 1000;pid 7;unreadable 7, NO_PERMISSION",
        "0, user 1000;property MainPID=7;unreadable 7;exited 7, NO_PERMISSION",
        "0, user 0;pid 7;exited 7, UNKNOWN",
        "1, failed systemctl, UNKNOWN",
        "0, user 0, UNKNOWN"
    })
    void the_facts_decide_the_reason(int status, String facts, MemberReason reason) {
        ScriptResult reply = new ScriptResult(status, facts.replace(';', '\n'), "");
        ProcessProbeCheck check = new ProcessProbeCheck("h", "etcd", ProbeOutput.parse(reply.out()));

        assertThat(MemberReason.of(catchThrowableOfType(Failure.class, () -> check.requireProcess(reply))))
                .isEqualTo(reason);
    }
}
