package dev.rappel.modules.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootStateTest {
    private static final String BEFORE = unit("app.service", "active", "running", "enabled", "")
            + unit("old.service", "failed", "failed", "enabled", "")
            + unit("by-hand.service", "active", "running", "disabled", "")
            + unit("idle.service", "active", "running", "enabled", "idle.socket")
            + unit("srv.mount", "active", "mounted", "generated", "").replace("Id=", "RequiredBy=local-fs.target\nId=")
            + unit("usb.mount", "active", "mounted", "generated", "");

    private static String unit(String id, String active, String sub, String file, String triggeredBy) {
        return "Id=%s\nActiveState=%s\nSubState=%s\nUnitFileState=%s\nTriggeredBy=%s\n\n"
                .formatted(id, active, sub, file, triggeredBy);
    }

    private static BootState boot(String id, String units) throws Failure {
        String reply = "boot=%s/7\nsystem=running\nunits\n%s".formatted(id, units);
        return BootState.read(new ScriptResult(0, reply, ""));
    }

    @Test
    void all_that_ran_and_is_enabled_must_run_again() throws Failure {
        BootState before = boot("one", BEFORE);

        assertThat(boot("two", BEFORE).missing(before)).isEmpty();
        assertThat(boot("two", "").missing(before)).containsOnlyKeys("app.service", "idle.service", "srv.mount");
        assertThat(before.manual()).containsExactly("by-hand.service", "usb.mount");
    }

    @Test
    void only_units_that_have_failed_since_the_boot_count() throws Failure {
        BootState now = boot(
                "two",
                BEFORE.replace("=idle.service\nActiveState=active", "=idle.service\nActiveState=inactive")
                        + unit("new.service", "failed", "failed", "enabled", "")
                        + unit("job.service", "failed", "failed", "static", "job.timer"));

        assertThat(now.missing(boot("one", BEFORE))).containsExactly(Map.entry("new.service", "failed"));
    }
}
