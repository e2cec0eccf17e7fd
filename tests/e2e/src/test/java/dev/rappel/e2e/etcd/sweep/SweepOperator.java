package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.engine.module.Act;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Runs Rappel with {@code --json} in one trial, and reads the next commands that it offers. */
final class SweepOperator {
    private final Path directory;

    /** A command that has ended. */
    record Outcome(List<String> arguments, int exit, List<JsonNode> events) {
        Stream<JsonNode> all(String event) {
            return events.stream().filter(one -> FaultMoment.is(one, event));
        }

        /** Whether an act has begun that modifies a host. */
        boolean changedHosts() {
            return all("act_started")
                    .anyMatch(event -> Act.Kind.valueOf(
                                    event.at("/act/kind").asString("").toUpperCase(Locale.ROOT))
                            .changes());
        }

        /** The arguments of the next command with this purpose. */
        Optional<List<String>> next(SweepMove purpose) {
            return events.isEmpty()
                    ? Optional.empty()
                    : events.getLast()
                            .path("next")
                            .valueStream()
                            .filter(command ->
                                    command.path("purpose").asString("").equals(purpose.word()))
                            .findFirst()
                            .map(command -> command.path("arguments")
                                    .valueStream()
                                    .map(each -> each.asString(""))
                                    .toList());
        }

        @Override
        public String toString() {
            JsonNode last = events.isEmpty() ? MissingNode.getInstance() : events.getLast();
            JsonNode failure = last.path("failure");
            return "`rappel %s` exited with %d: %s"
                    .formatted(
                            String.join(" ", arguments),
                            exit,
                            failure.isObject()
                                    ? failure.path("what").asString("")
                                            + "; "
                                            + failure.path("why").asString("")
                                    : last);
        }
    }

    SweepOperator(Path directory) {
        this.directory = directory;
    }

    /** Starts a command, and approves its plan if it has one to approve. */
    FaultedRun start(List<String> arguments) throws IOException {
        return start(arguments, Optional.empty());
    }

    FaultedRun start(List<String> arguments, Optional<Path> classPath) throws IOException {
        List<String> all = new ArrayList<>(arguments);
        if (Set.of("run", "resume").contains(arguments.getFirst())) {
            all.add("--yes");
        }
        return FaultedRun.start(
                directory, directory.resolve("sweep-state"), directory.resolve("errors.txt"), all, classPath);
    }

    Outcome finish(List<String> arguments, FaultedRun run) throws InterruptedException {
        int exit = run.end();
        return new Outcome(arguments, exit, run.events());
    }

    Outcome run(List<String> arguments) throws IOException, InterruptedException {
        return finish(arguments, start(arguments));
    }

    /** Asks for the status of a run that was killed. */
    Outcome status(Outcome killed) throws IOException, InterruptedException {
        return run(List.of(
                "status",
                killed.all("run_started").findFirst().orElseThrow().path("run").asString("")));
    }
}
