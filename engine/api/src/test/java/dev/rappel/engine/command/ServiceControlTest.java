package dev.rappel.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServiceControlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "systemctl restart app",
                "set -e; sudo /bin/systemctl daemon-reload && systemctl restart app; sleep 2",
                "service app stop || true",
                "sleep 2 && shutdown -r now",
                "sudo sh -c 'systemctl reload app'",
                "nginx -t && nginx -s reload",
                "docker restart app"
            })
    void these_only_control_services(String script) {
        assertThat(ServiceControl.isAllThatRuns(List.of("sh", "-c", script))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "true",
                "migrate",
                "migrate && systemctl restart app",
                "systemctl restart $(migrate)",
                "sudo sh -c 'migrate; reboot'",
                "flock /run/lock -c 'migrate; reboot'",
                "eval 'migrate; reboot'",
                "echo 'migrate; reboot' | sh",
                "$tool migrate restart",
                "docker exec app migrate",
                "echo restarted >> log; systemctl restart app"
            })
    void these_may_do_more(String script) {
        assertThat(ServiceControl.isAllThatRuns(List.of("sh", "-c", script))).isFalse();
    }
}
