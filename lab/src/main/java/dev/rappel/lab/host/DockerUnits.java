package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The systemd units of Docker that the lab has started. A unit that someone has restarted since then has another
 * invocation ID, and is no longer the lab's.
 *
 * @param stateFile has a line with the name and invocation ID of each unit
 */
record DockerUnits(LocalMachine machine, Path stateFile) {
    private static final String SERVICE = "docker.service";
    private static final List<String> UNITS = List.of("docker.socket", SERVICE, "containerd.service");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Returns the units that are stopped or not installed. One that is still starting is neither. */
    List<String> stopped() throws Failure, InterruptedException {
        List<String> stopped = new ArrayList<>();
        for (String unit : UNITS) {
            if (List.of("inactive", "failed").contains(property(unit, "ActiveState"))) {
                stopped.add(unit);
            }
        }
        return stopped;
    }

    void recordStarted(List<String> units) throws Failure, InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String unit : units) {
            String invocation = property(unit, "InvocationID");
            if (!invocation.isEmpty()) {
                lines.add(unit + " " + invocation);
            }
        }
        try {
            Files.write(stateFile, lines);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + stateFile).because(e);
        }
    }

    /** Stops the lab's units, provided that Docker itself is one of them. */
    void stop() throws Failure, InterruptedException {
        if (!Files.exists(stateFile)) {
            return;
        }
        try {
            List<String> recorded = Files.readAllLines(stateFile);
            List<String> command = new ArrayList<>(List.of("systemctl", "stop"));
            for (String unit : UNITS) {
                if (recorded.contains(unit + " " + property(unit, "InvocationID"))) {
                    command.add(unit);
                }
            }
            if (command.contains(SERVICE)) {
                LocalCommand.Result result = machine.run(command, TIMEOUT);
                if (!result.ok()) {
                    throw cannotStop().why(result.lastLine());
                }
            }
            Files.delete(stateFile);
        } catch (IOException e) {
            throw cannotStop().because(e);
        }
    }

    private static Failure cannotStop() {
        return Failure.of(Failure.Kind.STUCK, "cannot stop the Docker daemon started by the lab");
    }

    private String property(String unit, String name) throws Failure, InterruptedException {
        return machine.run(List.of("systemctl", "show", "--value", "--property", name, unit), TIMEOUT)
                .out()
                .strip();
    }
}
