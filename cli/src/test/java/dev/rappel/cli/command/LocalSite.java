package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A playbook on three names of this machine, in which {@code @} stands for the test's directory. */
record LocalSite(Path directory) {

    static LocalSite in(Path directory) throws IOException {
        LocalSite site = new LocalSite(directory);
        site.write("hosts.ini", """
            one cluster=a ansible_connection=local
            two cluster=b ansible_connection=local
            zed cluster=c ansible_connection=local
            """);
        return site;
    }

    void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    void delete(String file) throws IOException {
        Files.delete(directory.resolve(file));
    }

    /** Returns the content of a file, or nothing if there is none. */
    String read(String file) throws IOException {
        return Files.exists(directory.resolve(file)) ? Files.readString(directory.resolve(file)) : "";
    }

    Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(
                directory,
                line.replace("@", directory.toString()).replace("'", "").split(" +"));
    }

    Outcome run(String options) throws InterruptedException {
        return rappel("run @/site.yml -i @/hosts.ini -y " + options);
    }

    /** Runs the printed command that begins with these words. */
    Outcome follow(Outcome printed, String words) throws InterruptedException {
        String line = printed.text()
                .lines()
                .filter(found -> found.contains(words))
                .findFirst()
                .orElseThrow();
        return rappel(line.substring(line.indexOf(words) + "rappel ".length()) + " -y");
    }

    /** Makes the latest journal end as if its run had been killed during the last act of a task. */
    void killDuring(String task) throws IOException {
        Path journal;
        try (Stream<Path> files = Files.walk(directory)) {
            journal = files.filter(file -> file.endsWith("journal.jsonl"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
        List<String> lines = Files.readAllLines(journal);
        int end = lines.size();
        while (end > 0
                && !(lines.get(end - 1).contains("\"event\":\"act_started\"")
                        && lines.get(end - 1).contains('"' + task + '"'))) {
            end--;
        }
        assertThat(end).as("an act of " + task).isPositive();
        Files.write(
                journal,
                lines.stream()
                        .limit(end)
                        .map(line -> line.replaceAll("\"process\":\\d+", "\"process\":0"))
                        .toList());
    }
}
