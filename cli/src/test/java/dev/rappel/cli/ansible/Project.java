package dev.rappel.cli.ansible;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A small Ansible project with one local host, {@code one}. */
record Project(Path directory) {
    static Project in(Path directory) throws IOException {
        Project project = new Project(directory);
        project.write("hosts.ini", "[web]\none ansible_connection=local site=north\n[idle]\n");
        project.configure("");
        return project;
    }

    Path write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        return Files.writeString(directory.resolve(file), text);
    }

    void configure(String defaults) throws IOException {
        write("ansible.cfg", "[defaults]\n" + defaults + "\n");
    }

    void play(String tasks) throws IOException {
        write("site.yml", "- hosts: all\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    }

    LocalRuns.Outcome rappel(String command, String... options) throws InterruptedException {
        Stream<String> arguments = Stream.of(
                command,
                directory + "/site.yml",
                "-i",
                directory + "/hosts.ini",
                "--ansible-config",
                directory + "/ansible.cfg");
        return LocalRuns.rappel(
                directory, Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
    }
}
