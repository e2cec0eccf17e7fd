package dev.rappel.engine.playbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DisruptingCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '~',
            value = {
                "systemctl restart etcd -> etcd",
                "sudo -n /usr/bin/systemctl --no-block stop etcd.service -> etcd.service",
                "systemctl daemon-reload && systemctl try-restart app; echo ok -> app",
                "systemctl kill --signal=9 app -> app",
                "if true; then service nginx restart; fi -> nginx",
                "sh -c 'systemctl stop app' -> app",
                "systemctl restart {{ unit }} -> UNIT",
                "/sbin/reboot -> host",
                "sleep 2 && reboot -f -> host",
                "systemctl reboot -> host",
                "shutdown -r +1 updates -> host",
                "nohup shutdown -r now & -> host"
            })
    void finds_what_a_command_interrupts(String command, String target) {
        assertThat(DisruptingCommand.target(command)).contains(target);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systemctl status etcd",
                "systemctl start etcd",
                "systemctl --user restart app",
                "service nginx status",
                "echo systemctl restart etcd",
                "echo 'please reboot'",
                "test -e /run/reboot-required",
                "last reboot",
                "reboot-notifier",
                "shutdown -c",
                "shutdown -k now",
                "redis-cli shutdown",
                "docker restart app",
                "true # later; reboot",
                "grep -E 'reboot|shutdown' /var/log/syslog",
                "grep -E \"(halt|reboot)\" log",
                "cat <<E\nreboot is needed\nE"
            })
    void ignores_commands_that_interrupt_no_unit(String command) {
        assertThat(DisruptingCommand.target(command)).isEmpty();
    }
}
