package dev.rappel.engine.plan.planner;

import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.PlannedFiles;
import dev.rappel.engine.value.Value;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Tracks what planned tasks write on the controller, so that a task that sends such a file is not planned with its old
 * content. The calls of one task may be added concurrently; they take effect with {@link #finishTask}.
 */
final class LocalWrites {
    /**
     * A planned write.
     *
     * @param host the host that is written to, which counts only if it is local; empty for the controller itself
     * @param path the file or directory; empty if it can be any
     */
    private record Write(Optional<String> host, Optional<Path> path) {}

    private static final Pattern NOT_IN_FILE_NAME = Pattern.compile("[^\\w.+@-]+");
    private static final Pattern VARIABLE_FILE = Pattern.compile(".*\\.(ya?ml|json)");

    private final Hosts hosts;
    private final CallResolver calls;
    private final LearnedValues values;
    private final Map<String, Boolean> localHosts = new ConcurrentHashMap<>();
    private final Set<Write> current = ConcurrentHashMap.newKeySet();
    private final Set<Write> earlier = new HashSet<>();

    LocalWrites(Hosts hosts, CallResolver calls, LearnedValues values) {
        this.calls = calls;
        this.values = values;
        this.hosts = hosts;
    }

    <A extends Record, S> void add(CallResolution.Ready<A, S> ready, PlannedOutcome outcome) {
        if (!outcome.mayChange() || !ready.mayChangeHost()) {
            return;
        }
        if (ready.module() instanceof LocalFileWriter<A, S> writer) {
            current.add(new Write(Optional.empty(), writer.localOutput(ready.call())));
            return;
        }
        Optional<String> host = Optional.of(ready.on());
        for (Act act : outcome.changingActs()) {
            if (act.place().startsWith("/")) {
                current.add(new Write(host, parse(act.place())));
            }
        }
        if (outcome.isUnpredictable()) {
            addUnknown(host);
        }
        if (ready.module() instanceof UserCommand.Source<A, S> source && calls.isLocal(ready.on())) {
            source.userCommands(ready.call()).forEach(command -> addMentions(command.arguments()));
        }
    }

    /** Adds a call that may write any file on a host or, without one, on the controller. */
    private void addUnknown(Optional<String> host) {
        current.add(new Write(host, Optional.empty()));
    }

    /** Adds a call whose arguments are known only as source text. */
    void addUnknown(TaskEvaluation call) {
        Task task = call.task();
        if (calls.module(task) instanceof LocalFileWriter<?, ?>) {
            addUnknown(Optional.empty());
            return;
        }
        EvaluationResult on = task.delegateTo()
                .map(delegate -> TemplatedValueEvaluator.evaluate(delegate, call.names()))
                .orElse(new EvaluationResult.Known(new Value.Text(call.host().name())));
        if (on instanceof EvaluationResult.Known(Value.Text(String host))
                && call.play().names().host(host).isPresent()) {
            addUnknown(Optional.of(host));
            if (calls.isLocal(host)) {
                addMentions(task.argumentSources().values());
            }
        }
    }

    private void addMentions(Collection<String> arguments) {
        arguments.stream()
                .flatMap(NOT_IN_FILE_NAME::splitAsStream)
                .filter(VARIABLE_FILE.asMatchPredicate())
                .map(PlannedFiles::mentioned)
                .forEach(values::flag);
    }

    void finishTask() {
        current.stream()
                .filter(write -> write.host().map(calls::isLocal).orElse(true))
                .forEach(this::publish);
        earlier.addAll(current);
        current.clear();
    }

    /** Makes a write visible to the templates of later tasks. */
    private void publish(Write write) {
        values.flag(write.path().isPresent() ? PlannedFiles.KNOWN_PATHS : PlannedFiles.UNKNOWN_PATHS);
        write.path().map(PlannedFiles::written).ifPresent(values::flag);
        write.path().map(Path::getParent).map(PlannedFiles::writtenIn).ifPresent(values::flag);
    }

    /** Whether an earlier task may change the local file that the call reads. */
    <A extends Record, S> boolean affects(CallResolution.Ready<A, S> ready) throws InterruptedException {
        if (!(ready.module() instanceof LocalFileReader<A, S> reader)) {
            return false;
        }
        Optional<Path> input = reader.localInput(ready.call()).map(PlannedFiles::canonical);
        if (input.isEmpty()) {
            return false;
        }
        for (Write write : earlier) {
            if (write.host().isPresent() && !isLocal(write.host().get())) {
                continue;
            }
            // A run already accepts what follows from an unpredictable task on the same host.
            boolean unknownCounts =
                    reader.readsGeneratedFiles() && !write.host().equals(Optional.of(ready.on()));
            if (write.path()
                    .map(PlannedFiles::canonical)
                    .map(path -> path.startsWith(input.get()) || input.get().startsWith(path))
                    .orElse(unknownCounts)) {
                return true;
            }
        }
        return false;
    }

    private boolean isLocal(String host) throws InterruptedException {
        Boolean local = localHosts.get(host);
        if (local == null) {
            try {
                local = hosts.to(host, RunAs.LOGIN).isLocal();
            } catch (Failure _) {
                local = false; // The controller is never unreachable.
            }
            localHosts.put(host, local);
        }
        return local;
    }

    /** Returns empty for a host's path that the controller's locale cannot represent. */
    private static Optional<Path> parse(String place) {
        try {
            return Optional.of(Path.of(place));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
