package dev.rappel.cli.terminal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.report.FailureText;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.report.NoteText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticJson;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output streams of a command. In text mode, results go to standard output and problems to
 * standard error; in JSON mode, both go to standard output as JSON Lines.
 *
 * @param json whether to print JSON
 * @param secrets the values to mask
 */
public record CommandOutput(SafeWriter out, SafeWriter err, boolean json, KnownSecrets secrets) {

    public CommandOutput {
        out = out.hiding(secrets);
        err = err.hiding(secrets);
    }

    public CommandOutput(PrintWriter out, PrintWriter err, boolean json, KnownSecrets secrets) {
        this(SafeWriter.of(out), SafeWriter.of(err), json, secrets);
    }

    public static CommandOutput of(CommandSpec command, boolean json, KnownSecrets secrets) {
        return new CommandOutput(Streams.out(command), Streams.err(command), json, secrets);
    }

    /** Returns an output that discards everything but learns the same secrets. */
    public CommandOutput silent() {
        SafeWriter discarded = Streams.discarding();
        return new CommandOutput(discarded, discarded, true, secrets);
    }

    public void problems(DiagnosticCollector problems) {
        if (json) {
            for (Diagnostic diagnostic : problems.sorted()) {
                line(DiagnosticJson.of(diagnostic));
            }
        } else {
            DiagnosticsView.print(problems, err);
        }
    }

    /**
     * Reports unreachable hosts, before any host has been changed.
     *
     * @param continues whether the command continues without them
     */
    public void unreachable(SequencedMap<String, Failure> failures, boolean continues) {
        if (json) {
            EventJson events = new EventJson(secrets);
            failures.forEach((host, failure) -> line(events.write(new Event.HostLost(Instant.now(), host, failure))));
            return;
        }
        new FailureText(OutputCapabilities.err(secrets)).renderGrouped(failures).forEach(err::println);
        err.println("rappel: "
                + QuantityText.count(failures.size(), "host")
                + " cannot be used; "
                + (continues ? "continuing with the rest" : "nothing was changed"));
        err.flush();
    }

    /** Prints a note to standard error, also in JSON mode. */
    public void note(Note note) {
        notes(List.of(note));
    }

    public void notes(List<Note> notes) {
        List<String> lines = notes.stream().map(Note::line).toList();
        NoteText.lines(OutputCapabilities.err(secrets), "", lines).forEach(err::println);
        err.flush();
    }

    /** The body of a command, which returns its exit code. */
    public interface Work {
        int run() throws Failure, InterruptedException;
    }

    /**
     * Runs the command. With {@code --json}, a failure is also printed to standard output as an
     * event.
     */
    public int reportingFailures(Work work) throws Failure, InterruptedException {
        return reportingFailures(work, List::of, List::of);
    }

    /**
     * Runs the command and reports any failure.
     *
     * @param next the commands to suggest if the command fails
     * @param hazards those that have blocked it
     */
    public int reportingFailures(Work work, Supplier<List<NextCommand>> next, Supplier<List<Hazard>> hazards)
            throws Failure, InterruptedException {
        try {
            return work.run();
        } catch (Failure failure) {
            failedEvent(failure, next.get(), hazards.get());
            throw secrets.mask(NextCommandText.appendTo(failure, next.get()));
        }
    }

    /** With {@code --json}, prints why the command has ended without a run. */
    public void failedEvent(Failure failure, List<NextCommand> next, List<Hazard> hazards) {
        if (json) {
            ObjectNode line = JsonNodeFactory.instance.objectNode().put("event", "failed");
            EventJson events = new EventJson(secrets);
            line.set("failure", events.failure(failure));
            line.set("next", events.commands(next));
            if (!hazards.isEmpty()) {
                line.set("hazards", events.hazards(hazards));
            }
            line(line);
        }
    }

    public void line(JsonNode node) {
        out.json(node);
    }

    public void text(Iterable<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }
}
