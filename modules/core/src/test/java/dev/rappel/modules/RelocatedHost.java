package dev.rappel.modules;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** This machine as a host whose system directories are in a test's directory, with tools that the test supplies. */
public final class RelocatedHost extends LocalHost {
    private final Path root;

    public RelocatedHost(Path root) throws IOException {
        super(root.resolve("notes"));
        this.root = root;
        Files.createDirectories(root.resolve("bin"));
    }

    /** Installs a shell script as a tool. {@code HERE} in its text is the test's directory. */
    public void tool(String name, String text) throws IOException {
        Path file = root.resolve("bin").resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + text.replace("HERE", root.toString()) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Override
    public ScriptResult run(Script script) throws InterruptedException {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put("PATH", new Value.Text(root.resolve("bin") + ":/usr/bin:/bin"));
        String text = script.text()
                .replaceAll("/var/lib/(?=apt|dpkg)|/etc/(?=apt)|/usr/sbin/|/proc/(?=sys/|modules)", root + "/");
        return super.run(new Script(text, script.parameters(), environment, script.deadline()));
    }
}
