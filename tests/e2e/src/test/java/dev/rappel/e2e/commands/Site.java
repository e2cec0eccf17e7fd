package dev.rappel.e2e.commands;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A folder to work in, as a user has one, and hosts of a lab to work on. */
public final class Site {
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();
    private static final ProgressListener QUIET = what -> new ProgressListener.Step() {
        @Override
        public void done() {}

        @Override
        public void done(String outcome) {}
    };

    private final DockerCli docker;
    private final LabHosts hosts;
    private final Path directory;

    private Site(DockerCli docker, LabHosts hosts, Path directory) {
        this.docker = docker;
        this.hosts = hosts;
        this.directory = directory;
    }

    /** Boots that many standard hosts, {@code host1} and so on; what was left of the lab goes. */
    public static Site up(String lab, int count, Path directory) throws Exception {
        DockerCli docker = DockerCli.ready(CACHE, QUIET);
        LabHosts.down(docker, CACHE, lab, QUIET);
        List<HostSpec> specs = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            specs.add(new HostSpec("host" + i, HostOptions.standard()));
        }
        LabHosts hosts = LabHosts.up(docker, CACHE, lab, specs, QUIET);
        Site site = new Site(docker, hosts, directory);
        site.write("hosts.yml", site.inventory());
        return site;
    }

    public void down() throws Exception {
        LabHosts.down(docker, CACHE, hosts.directory().lab(), QUIET);
    }

    /** All hosts as they were when they had booted. */
    public void reset() throws Exception {
        for (LabHost host : hosts.all()) {
            LabHost.Reset _ = host.reset();
        }
        write("hosts.yml", inventory());
    }

    public LabHost host(String name) throws Exception {
        return hosts.host(name);
    }

    public Path sshConfig() {
        return hosts.directory().sshConfig();
    }

    public Path knownHosts() {
        return hosts.directory().knownHosts();
    }

    /** The output of a script that root ran on a host. */
    public String on(String host, String script) throws Exception {
        return host(host).exec(script).out();
    }

    public String inventory() {
        return inventory(sshConfig());
    }

    /** The same hosts with another configuration of ssh. */
    public String inventory(Path config) {
        StringBuilder text = new StringBuilder("all:\n  vars:\n    ansible_user: ops\n");
        text.append("    ansible_ssh_common_args: -F ").append(config).append("\n  hosts:\n");
        for (LabHost host : hosts.all()) {
            text.append("    ")
                    .append(host.name())
                    .append(": {ansible_host: ")
                    .append(host.address())
                    .append("}\n");
        }
        return text.toString();
    }

    public Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    public Path directory() {
        return directory;
    }

    /** {@code rappel words…}, run in the folder, without a terminal. */
    public LocalCommand rappel(String... words) {
        return prepared(Launcher.commandLine(words));
    }

    private LocalCommand prepared(List<String> words) {
        return LocalCommand.of(words)
                .in(directory)
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .with("LC_ALL", "C.UTF-8")
                .with("TZ", "UTC")
                .within(Duration.ofMinutes(4));
    }

    /** The same at a terminal of 100 columns; what it shows is standard output. */
    public LocalCommand atTerminal(String... words) {
        String line = "stty cols 100 rows 40; exec " + quoted(Launcher.commandLine(words));
        return prepared(List.of("script", "-qec", line, screen().toString())).with("TERM", "xterm");
    }

    /** Standard output goes where a shell's words say, such as into a file or a pipe. */
    LocalCommand.Result shell(String words, String where) throws Exception {
        String line = quoted(Launcher.commandLine(words.split(" ", -1)));
        return prepared(List.of("bash", "-c", "set -o pipefail; " + line + " " + where))
                .run();
    }

    /**
     * Somebody at a terminal of 100 columns, who has just started {@code rappel words…}; in the
     * shell's place, because dash, unlike bash, does not outlive the Ctrl-C of what it waits for.
     */
    Person person(String... words) throws IOException {
        return Person.at(directory, "exec " + quoted(Launcher.commandLine(words)));
    }

    private static String quoted(List<String> words) {
        StringBuilder line = new StringBuilder();
        for (String word : words) {
            line.append(" '").append(word.replace("'", "'\\''")).append('\'');
        }
        return line.toString();
    }

    private Path screen() {
        return directory.resolve("screen.txt");
    }

    /** The terminal output of the last command, without script's own words around it. */
    String written() throws IOException {
        return Person.written(screen());
    }

    /** The same as a process that the test ends itself. */
    public Process started(Path output, String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Launcher.commandLine(words))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("RAPPEL_STATE", directory.resolve("state").toString());
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder.start();
    }

    /** The folder of the last run. */
    public Path lastRun() throws IOException {
        try (Stream<Path> runs = Files.list(directory.resolve("state").resolve("runs"))) {
            return runs.max(Comparator.comparing(Site::changed)).orElseThrow();
        }
    }

    private static java.nio.file.attribute.FileTime changed(Path run) {
        try {
            return Files.getLastModifiedTime(run.resolve("journal.jsonl"));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    public boolean hasRun() {
        return Files.exists(directory.resolve("state").resolve("runs"));
    }

    public List<Event> journal() throws Exception {
        return JournalReader.read(lastRun().resolve("journal.jsonl"));
    }
}
