package dev.rappel.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DisruptingCommandTest {
    private static String describe(List<DisruptingCommand> found) {
        return found.stream()
                .map(command -> command.action()
                        + command.unit().map(" "::concat).orElse("")
                        + (command.detached() ? " " + command.timing() : ""))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '~',
            value = {
                "systemctl restart etcd -> RESTART etcd",
                "systemctl restart a 'b.socket' c@1 >/dev/null 2>&1 -> RESTART a, RESTART b.socket, RESTART c@1",
                "sudo -n -u root /usr/bin/systemctl --no-block stop etcd.service -> STOP etcd.service QUEUED",
                "systemctl daemon-reload && systemctl try-restart app; echo ok -> RESTART app",
                "systemctl stop a⏎sleep 1⏎systemctl start a -> STOP a, START a",
                "systemctl \\⏎  restart a -> RESTART a",
                "systemctl kill -s KILL app -> RESTART app",
                "systemctl reload app -> RELOAD app",
                "systemctl disable --now app -> STOP app",
                "systemctl $verb app -> RESTART app",
                "systemctl restart $unit -> RESTART",
                "systemctl stop 'etcd*' -> STOP",
                "for u in a b; do systemctl restart \"$u\"; done -> RESTART",
                "echo a | xargs -n 1 systemctl restart -> RESTART",
                "if true; then service nginx restart; fi -> RESTART nginx",
                "case $1 in reboot|halt) service a stop ;; (b) service b reload ;; esac; service c stop -> STOP a, RELOAD b, STOP c",
                "/etc/init.d/etcd force-reload -> RESTART etcd",
                "invoke-rc.d --quiet etcd stop -> STOP etcd",
                "A=1 timeout -k 1 5 env B=2 nice -n 1 systemctl stop a -> STOP a",
                "sh -c 'systemctl stop app' -> STOP app",
                "su - root -c \"bash -eo pipefail -c 'systemctl stop app'\" -> STOP app",
                "bash <<'E'⏎systemctl stop app⏎E -> STOP app",
                "echo 'systemctl stop app' | sudo sh -> STOP app",
                "cat <<E⏎it's⏎E⏎systemctl stop app -> STOP app",
                "echo $((1<<2))⏎systemctl stop app -> STOP app",
                "out=\"$(systemctl restart a 2>&1)\" other=`service b stop` -> RESTART a, STOP b",
                "function f { systemctl stop a; }; g() { systemctl stop b; } -> STOP a, STOP b",
                "trap 'systemctl restart a' EXIT -> RESTART a",
                "$CTL restart a -> KILL",
                "kill -HUP $(pidof etcd) -> KILL",
                "pkill etcd; nohup etcd & -> KILL",
                "docker compose -f x.yml restart -> KILL",
                "docker restart -t 5 db -> CONTAINER db",
                "podman container stop db -> CONTAINER db",
                "docker stop $(docker ps -q) -> KILL",
                "systemctl isolate rescue.target -> KILL",
                "(sleep 5; systemctl restart a) >/dev/null & -> RESTART a DELAYED",
                "cd /; echo go && nohup systemctl restart a & -> RESTART a BACKGROUND",
                "nohup sh -c 'systemctl stop a; systemctl stop b' & -> STOP a BACKGROUND, STOP b DELAYED",
                "setsid sh -c 'sleep 1; systemctl stop a' -> STOP a DELAYED",
                "setsid -w systemctl stop a -> STOP a",
                "systemd-run --description x systemctl stop a -> STOP a BACKGROUND",
                "systemd-run --wait systemctl stop a -> STOP a",
                "screen -dmS x systemctl stop a -> STOP a BACKGROUND",
                "tmux new -d -s x 'sleep 1; systemctl stop a' -> STOP a DELAYED",
                "pgrep a | xargs kill & -> KILL BACKGROUND",
                "echo systemctl stop a | at now -> STOP a DELAYED",
                "systemctl restart a & wait -> RESTART a",
                "systemd-run --on-active=5 systemctl restart a -> RESTART a DELAYED",
                "echo reboot | at now -> SHUTDOWN DELAYED",
                "/sbin/reboot -> SHUTDOWN",
                "sleep 2 && reboot -f -> SHUTDOWN",
                "systemctl reboot -> SHUTDOWN",
                "init 6 -> SHUTDOWN",
                "shutdown -r +1 updates -> SHUTDOWN",
                "nohup shutdown -r now & -> SHUTDOWN BACKGROUND"
            })
    void finds_what_a_script_starts_and_interrupts(String script, String expected) {
        assertThat(describe(DisruptingCommand.inScript(script.replace('⏎', '\n'))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systemctl status etcd",
                "systemctl disable etcd",
                "systemctl --user restart app",
                "service nginx status",
                "echo systemctl restart etcd",
                "echo 'please reboot'",
                "test -e /run/reboot-required",
                "sudo last reboot",
                "command -v reboot",
                "reboot-notifier",
                "shutdown -c",
                "shutdown -k now",
                "kill -0 `cat /run/app.pid`",
                "redis-cli info",
                "docker exec app appctl restart",
                "true # later; reboot",
                "grep -E 'reboot|shutdown' /var/log/syslog",
                "grep -E \"(halt|reboot)\" log",
                "cat > script <<E\nreboot\nE"
            })
    void ignores_commands_that_interrupt_nothing(String script) {
        assertThat(DisruptingCommand.inScript(script)).isEmpty();
    }

    @Test
    void arguments_are_not_shell_syntax() {
        assertThat(DisruptingCommand.inArguments(List.of("echo", ";", "reboot"), "reboot"))
                .isEmpty();
        assertThat(describe(DisruptingCommand.inArguments(List.of("bash"), "systemctl stop a")))
                .isEqualTo("STOP a");
        assertThat(describe(DisruptingCommand.inArguments(List.of("sh", "-c", "bash -e"), "reboot")))
                .isEqualTo("SHUTDOWN");
    }

    @Test
    void invalid_syntax_does_not_hide_an_earlier_command() {
        String[] tokens = "( ) $( ` ' \" \\ \n ; ;; & && | < << <<< > { } case in esac do done sh -c sudo eval x #"
                .split(" ", -1);
        Random random = new Random(39);
        for (int round = 0; round < 5000; round++) {
            String script = random.ints(12, 0, tokens.length)
                    .mapToObj(i -> tokens[i] + (random.nextBoolean() ? " " : ""))
                    .collect(Collectors.joining("", "systemctl stop a\n", ""));
            assertThat(describe(DisruptingCommand.inScript(script))).as(script).startsWith("STOP a");
        }
        assertThat(describe(DisruptingCommand.inScript("$(".repeat(10_000) + "reboot")))
                .isEqualTo("SHUTDOWN");
    }
}
