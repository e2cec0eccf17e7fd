package dev.rappel.engine.run.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.Hosts;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the verdict expiry check in the local shell. */
@Tag("shell")
final class GuardVerdictExpiryTest {
    private record Ended(int status, String out, String err) {}

    private static Ended sh(String script, long asked) throws Exception {
        ProcessBuilder sh = new ProcessBuilder("sh", "-c", script, "sh", "one");
        sh.environment().put("rappel_asked", String.valueOf(asked));
        sh.environment().put("rappel_good", "30");
        Process process = sh.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), out.strip(), err.strip());
    }

    private static final String ACTS = GuardVerdictExpiry.CHECK + "echo \"$1 ${rappel_asked-}${rappel_good-}\"";

    private static long uptime() throws Exception {
        return Long.parseLong(sh(Hosts.UPTIME_SCRIPT, 0).out());
    }

    @Test
    void a_timely_script_runs_without_seeing_the_check() throws Exception {
        assertThat(sh(ACTS, uptime())).isEqualTo(new Ended(0, "one", ""));
    }

    @Test
    void a_script_is_rejected_when_late_or_after_a_reboot() throws Exception {
        Ended refused = new Ended(GuardVerdictExpiry.STATUS, "", GuardVerdictExpiry.EXPIRED_MESSAGE);
        assertThat(sh(ACTS, uptime() - 100)).isEqualTo(refused);
        assertThat(sh(ACTS, uptime() + 100)).isEqualTo(refused);
    }
}
