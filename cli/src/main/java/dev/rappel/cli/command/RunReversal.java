package dev.rappel.cli.command;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts or continues the {@code undo} of a run, together with the runs that have resumed it. */
final class RunReversal {
    private final PlanAndRun run;

    /** The first run that is still recorded, and those that have continued it. */
    private final List<RunHistory.Entry> chain;

    RunReversal(PlanAndRun run, History history, RunHistory.Entry entry) throws Failure {
        this.run = run;
        this.chain = history.chainOf(entry);
    }

    /** @param limit replaces the run's own limit */
    ExitCode undo(PlaybookOptions given, Optional<String> limit) throws Failure, InterruptedException {
        RunHistory.Entry latest = chain.getLast();
        latest.requireEnded();
        refuseIfPlaybookIsNeeded();
        if (!latest.run().isUndoable()) {
            run.output()
                    .text(List.of(
                            "Nothing to undo: " + chain.getFirst().run().name() + " has no reversible changes left."));
            return ExitCode.DONE;
        }
        // Without its state, which a resumed run may have superseded.
        run.announce(text -> "undoing " + text.title(chain.getFirst().run()));
        return execute(given, limit, latest.run().undoableHosts());
    }

    /** Continues an undo that was stopped, has failed or was killed. */
    ExitCode resume(PlaybookOptions given) throws Failure, InterruptedException {
        List<String> hosts = chain.getLast().run().plan().resumed().undoing();
        run.announce(text -> "resuming " + text.line(chain.getLast().run()));
        return execute(given, Optional.of(String.join(",", hosts)), hosts);
    }

    /** A version change, for example, needs steps that no reversal of files and restarts provides. */
    private void refuseIfPlaybookIsNeeded() throws Failure {
        // Oldest first: a resumed run knows only the version that it found, not the one that the first run left behind.
        for (RunHistory.Entry entry : chain) {
            Optional<NextCommand> rollback = entry.run().rollbackCommand(run.secrets());
            if (rollback.isPresent()) {
                run.suggest(List.of(rollback.get()));
                throw Failure.of(Failure.Kind.REFUSED, entry.run().name() + " cannot be reverted with `rappel undo`")
                        .why("the cluster must be taken back by a playbook; nothing was touched");
            }
        }
    }

    private ExitCode execute(PlaybookOptions given, Optional<String> limit, List<String> changed)
            throws Failure, InterruptedException {
        RunHistory.Entry latest = chain.getLast();
        RecordedRun recorded = latest.run();
        SavedPlan saved = new SavedPlan(latest.journal(), recorded.plan());
        PlaybookOptions original = saved.options(given, run.secrets());
        PlaybookOptions options = limit.map(original::withLimit).orElse(original);
        PlanRequest request =
                original.toRequest(saved.playbooks(), recorded.plan().request().become());
        PlanCreation.Continuation undo = (secrets, hosts) -> {
            List<String> selected =
                    changed.stream().filter(Set.copyOf(hosts)::contains).toList();
            if (selected.isEmpty()) {
                throw Failure.of(Failure.Kind.REFUSED, "none of the selected hosts has changes to undo")
                        .why("the run has changed " + String.join(", ", changed));
            }
            return recorded.ledger(secrets).undoing(selected);
        };
        return run.execute(
                request.become(),
                Optional.of(undo),
                planning -> planning.plan(
                        load(planning, saved, options, limit.isPresent() ? List.of() : changed, recorded), request),
                Optional.of(latest),
                recorded::requireSameServices);
    }

    /**
     * Reads the run's playbooks, whose variables the service guards need. If they have been deleted or broken since, or
     * no longer select the required hosts, the ledger and the inventory suffice.
     */
    private static LoadedPlaybooks load(
            PlanCreation planning,
            SavedPlan saved,
            PlaybookOptions options,
            List<String> required,
            RecordedRun recorded)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = planning.load(saved.playbooks(), options);

        if (!loaded.problems().hasErrors() && Set.copyOf(loaded.hosts()).containsAll(required)) {
            return loaded;
        }
        // The tasks never run; they make the session connect to the delegates. A JSON string is also a YAML scalar.
        String play = Stream.concat(
                        Stream.of(""),
                        recorded.delegates().stream().map(host -> ", delegate_to: " + TextNode.valueOf(host)))
                .map(delegation -> "    - {debug: {msg: undo}" + delegation + "}\n")
                .collect(Collectors.joining(
                        "",
                        "- name: Undo\n  hosts: " + TextNode.valueOf(String.join(",", recorded.undoableHosts()))
                                + "\n  tasks:\n",
                        ""));
        return LoadedPlaybooks.of(new SourceText("undo", play), options);
    }
}
