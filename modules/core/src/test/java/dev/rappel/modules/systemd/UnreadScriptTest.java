package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell function that finds unit files which systemd has not loaded. */
@Tag("shell")
class UnreadScriptTest {
    private static final String VENDOR_UNIT = "/usr/lib/systemd/system/db@.service";

    @TempDir
    private Path root;

    private String file(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "[Service]\n").toString();
    }

    private String unread(String... loadedDropIns) throws InterruptedException {
        String text = UnitQuery.COMMON
                        .replace("/etc/systemd/system", root + "/etc")
                        .replace("/run/systemd/system", root + "/run")
                + "unread db@a.service \"$1\" \"$2\"; printf %s \"$unread\"";
        ScriptResult result =
                new LocalHost().run(ScriptFactory.reading(text, VENDOR_UNIT, String.join(" ", loadedDropIns)));
        assertThat(result.err()).isEmpty();
        return result.out();
    }

    @Test
    void an_overriding_unit_file_comes_before_the_drop_ins() throws Exception {
        String dropIn = file("run/db@a.service.d/a.conf");
        assertThat(unread()).isEqualTo(" " + dropIn);
        String override = file("etc/db@.service");
        assertThat(unread()).isEqualTo(override + " " + dropIn);
    }

    @Test
    void the_drop_in_of_an_instance_overrides_that_of_its_template() throws Exception {
        String ofTemplate = file("etc/db@.service.d/a.conf");
        assertThat(unread(ofTemplate)).isEmpty();
        String ofInstance = file("etc/db@a.service.d/a.conf");
        assertThat(unread(ofTemplate)).isEqualTo(" " + ofInstance);
        assertThat(unread(ofInstance)).isEmpty();
    }

    @Test
    void a_linked_directory_is_recognized_by_its_real_path() throws Exception {
        String real = file("store/db@a.service.d/a.conf");
        Files.createSymbolicLink(
                Files.createDirectory(root.resolve("etc")).resolve("db@a.service.d"),
                root.resolve("store/db@a.service.d"));
        assertThat(unread(real)).isEmpty();
    }
}
