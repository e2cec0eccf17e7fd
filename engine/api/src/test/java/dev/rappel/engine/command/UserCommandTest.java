package dev.rappel.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UserCommandTest {
    @ParameterizedTest
    @CsvSource({
        "nohup app >log 2>&1 &, true",
        "(sleep 5; sudo reboot) &, true",
        "sudo bash -c \"app &\", true",
        "setsid -f app, true",
        "one & two & wait, false",
        "one && two 2>&1, false",
        "grep -c \"a &\" file, false"
    })
    void finds_background_processes(String script, boolean expected) {
        assertThat(UserCommand.ofScript(script, "", Map.of()).startsBackgroundProcess())
                .isEqualTo(expected);
    }
}
