package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The operations that Docker setup performs on the local machine. Faked in tests. */
interface LocalMachine {
    String variable(String name);

    boolean root();

    /** Returns the IDs of the Linux distribution and of those it is derived from, such as "ubuntu" and "debian". */
    List<String> distribution();

    boolean has(String executable);

    /** Returns the name of the init process (PID 1). */
    String init();

    /**
     * Runs a command. The arguments are passed separately because {@link LocalCommand} does not
     * expose them.
     */
    LocalCommand.Result run(List<String> args, LocalCommand command) throws Failure, InterruptedException;

    default LocalCommand.Result run(List<String> args, Duration limit) throws Failure, InterruptedException {
        return run(args, LocalCommand.of(args).within(limit));
    }

    static LocalMachine real() {
        return new LocalMachine() {
            @Override
            public String variable(String name) {
                return System.getenv().getOrDefault(name, "");
            }

            @Override
            public boolean root() {
                return "root".equals(System.getProperty("user.name"));
            }

            @Override
            public List<String> distribution() {
                return distributionIds(Path.of("/etc/os-release"));
            }

            @Override
            public boolean has(String executable) {
                Map<String, String> environment = System.getenv();
                // Debian installs daemons in directories that are not on a regular user's PATH.
                String path = environment.getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
                return SearchPath.parse(path).find(executable).isPresent();
            }

            @Override
            public String init() {
                try {
                    return Files.readString(Path.of("/proc/1/comm")).strip();
                } catch (IOException e) {
                    return "";
                }
            }

            @Override
            public LocalCommand.Result run(List<String> args, LocalCommand command)
                    throws Failure, InterruptedException {
                return command.run();
            }
        };
    }

    /** Returns the ID and ID_LIKE values of an os-release file; empty if it is unreadable. */
    private static List<String> distributionIds(Path osRelease) {
        try {
            return Files.readAllLines(osRelease).stream()
                    .filter(line -> line.startsWith("ID=") || line.startsWith("ID_LIKE="))
                    .map(line -> line.substring(line.indexOf('=') + 1).replace("\"", ""))
                    .flatMap(value -> Arrays.stream(value.split(" ", -1)))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
