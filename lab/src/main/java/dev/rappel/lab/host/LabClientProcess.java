package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A local process connected to a lab's hosts. The next lab reuses the addresses, so a client that outlives its lab
 * would connect to the new lab.
 *
 * @param executable the command name; arguments are omitted because they may contain passwords
 */
public record LabClientProcess(ProcessHandle process, String executable) {
    /** The grace period after SIGTERM, which is long enough for a load client to verify its writes. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    /** A process in the output of {@code ss -p}: {@code users:(("java",pid=4711,fd=8))}. */
    private static final Pattern USER = Pattern.compile("\\(\"([^\"]*)\",pid=(\\d+),");

    /** Finds the clients of a lab. Other users' processes are visible only to root. */
    public static List<LabClientProcess> of(DockerCli docker, String lab) throws Failure, InterruptedException {
        Optional<LabNetwork> network = LabNetwork.of(docker, lab);
        if (network.isEmpty() || !LocalMachine.real().has("ss")) {
            return List.of();
        }
        String subnet = network.get().subnet().toString();
        return parse(LocalCommand.of("ss", "-Htnp", "dst", subnet).run().out());
    }

    static List<LabClientProcess> parse(String sockets) {
        Matcher users = USER.matcher(sockets);
        List<LabClientProcess> clients = new ArrayList<>();
        while (users.find()) {
            String executable = users.group(1);
            ProcessHandle.of(Long.parseLong(users.group(2)))
                    .filter(process -> !process.equals(ProcessHandle.current()))
                    .map(process -> new LabClientProcess(process, executable))
                    .filter(client -> !clients.contains(client))
                    .ifPresent(clients::add);
        }
        return List.copyOf(clients);
    }

    /** Whether this process is the lab's own load client, {@code rappel lab load}. */
    public boolean isLoad() {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
            List<String> args = Arrays.asList(line.split("\0", -1));
            return Collections.indexOfSubList(args, List.of("lab", "load")) >= 0;
        } catch (IOException e) {
            // The process has already exited.
            return false;
        }
    }

    /** Sends SIGTERM, then SIGKILL after 20 s. */
    public void stop() throws InterruptedException {
        process.destroy();
        long limit = System.nanoTime() + GRACE.toNanos();
        while (process.isAlive() && System.nanoTime() < limit) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        process.destroyForcibly();
    }
}
