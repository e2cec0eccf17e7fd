package dev.rappel.engine.plan.planner;

import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.plan.disruption.PlannedStep;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.ResultRules;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.LocalFileSink;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.PlannedFiles;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the local files that the tasks of a plan read or may read, except those that an earlier task writes. The
 * iterations of one task may be added concurrently.
 */
public final class TaskFiles {
    /** Where a command line names a file that it overwrites. Merely mentioning one is no evidence of that. */
    private static final Pattern OUTPUT = Pattern.compile(
            "(?:(?<!>)>\\|?|\\s(?:tee|-o|-out|--output|--out)[\\s=])\\s*[\"']?([\\w./+@-]+)(?![^\\s\"';&|)])");

    private static final Pattern NOT_IN_PATH = Pattern.compile("[^\\w./+@-]+");
    private static final Pattern SCRIPT = Pattern.compile(".*\\.(?:sh|bash|py|pl|rb)");
    private static final int MAX_PLACES = 5;
    private static final NoteKind NAME_KNOWN_LATER = new NoteKind("local-file-known-later");
    private static final NoteKind MISSING = new NoteKind("local-file-missing");

    /**
     * How a file or directory is read.
     *
     * @param hidden whether a task with {@code no_log} or {@code diff: false} uses its content
     * @param afterCommand whether only tasks read it that follow a command on the control machine
     */
    public record Read(boolean hidden, boolean afterCommand) {
        public Read and(Read other) {
            return new Read(hidden || other.hidden, afterCommand && other.afterCommand);
        }
    }

    private final CallResolver calls;
    private final Map<Path, Read> reads = new ConcurrentHashMap<>();
    private final Set<Path> written = new HashSet<>();
    private final Set<Path> writtenByTask = ConcurrentHashMap.newKeySet();
    private final Set<String> unknownNames = new ConcurrentSkipListSet<>();
    private final Set<String> missing = new ConcurrentSkipListSet<>();

    /** Not the command's own, so that looking for files does not change what is masked. */
    private final KnownSecrets secrets = new KnownSecrets();

    private volatile boolean taskRunsCommand;
    private boolean afterCommand;

    public TaskFiles(CallResolver calls) {
        this.calls = calls;
    }

    /** Returns the files and directories by absolute path. */
    public Map<Path, Read> reads() {
        return Map.copyOf(reads);
    }

    /** Whether a task overwrites this file. */
    public boolean isWritten(Path file) {
        return !written.isEmpty()
                && written.contains(PlannedFiles.canonical(file.toAbsolutePath().normalize()));
    }

    /** Returns the secrets that the tasks have come across in the search. */
    public KnownSecrets secrets() {
        return secrets;
    }

    /** @param afterSideEffect whether the iteration may have work although the plan shows none */
    void add(PlannedStep step, PlannedOutcome outcome, boolean afterSideEffect) {
        if (outcome instanceof PlannedOutcome.Skipped && !afterSideEffect) {
            return;
        }
        Task task = step.task();
        ResultRules rules = task.results();
        // Conditions on the result are evaluated only once the task has run.
        NameBindings learned =
                step.evaluation().learned().withUnknown(task.register().stream().collect(Collectors.toSet()));
        NameBindings names = task.scope().bindings(step.evaluation().host(), learned, secrets);
        LocalFileSink sink = sink(
                !rules.noLog().isEmpty() || rules.diffRequest(step.evaluation().names()) == HiddenContent.Request.HIDE);
        LocalInputs.report(step.evaluation(), sink);
        if (outcome.isKnownLater()
                || !(step.resolution() instanceof CallResolution.Ready)
                || task.retry().isPresent()
                || !Stream.of(rules.changedWhen(), rules.failedWhen(), rules.noLog())
                        .allMatch(List::isEmpty)) {
            task.scope().findAllFiles(names, sink);
        } else {
            task.scope().findNamedFiles(step.evaluation().names(), sink);
        }
        Module<?, ?> module = calls.module(task);
        boolean isLocal = !calls.isReadOnly(task)
                && step.knownTarget().filter(calls::isLocal).isPresent();
        boolean isLocalCommand = isLocal && step.isCommand(calls);
        PlannedStep call = isLocalCommand
                        || module instanceof LocalFileWriter<?, ?>
                        || (module instanceof LocalFileReader<?, ?>
                                && !task.arguments().containsKey("src"))
                ? step.ignoringConditions(calls)
                : step;
        if (call.resolution() instanceof CallResolution.Ready<?, ?> ready) {
            addDeclared(ready, sink);
        }
        if (outcome.isKnownLater()
                && module instanceof LocalFileReader<?, ?>
                && !afterCommand
                && step.ignoringConditions(calls).resolution() instanceof CallResolution.Ready<?, ?> ready) {
            inputOf(ready)
                    .filter(file -> Files.notExists(file) && !isWritten(file))
                    .ifPresent(file -> missing.add(task.span().at() + " (" + file.getFileName() + ")"));
        }
        if (isLocalCommand) {
            addCommands(call, !(outcome instanceof PlannedOutcome.Same), sink);
        } else if (isLocal) {
            step.argument("dest").flatMap(dest -> resolve(step, "", dest)).ifPresent(this::write);
        }
    }

    private static <A extends Record, S> Optional<Path> inputOf(CallResolution.Ready<A, S> ready) {
        return ready.module() instanceof LocalFileReader<A, S> reader
                ? reader.localInput(ready.call())
                : Optional.empty();
    }

    private <A extends Record, S> void addDeclared(CallResolution.Ready<A, S> ready, LocalFileSink sink) {
        ready.module().downloadedFiles(ready.call()).forEach(sink::data);
        if (ready.module() instanceof LocalFileWriter<A, S> writer) {
            writer.localOutput(ready.call()).ifPresent(this::write);
        } else {
            inputOf(ready).ifPresent(sink::source);
        }
    }

    /**
     * Of what a command on the control machine reads, only the scripts that come with the playbook are known.
     *
     * @param runs false if {@code creates} or the like shows that it will leave its output as it is
     */
    private void addCommands(PlannedStep step, boolean runs, LocalFileSink sink) {
        taskRunsCommand = true;
        Path project = playbookDirectory(step);
        for (UserCommand command : step.commandLines()) {
            String line = String.join(" ", command.arguments());
            Set<Path> outputs = Stream.concat(
                            OUTPUT.matcher(line).results().map(match -> match.group(1)),
                            step.argument("creates").stream())
                    .flatMap(name -> resolve(step, command.directory(), name).stream())
                    .collect(Collectors.toSet());
            if (runs) {
                outputs.forEach(this::write);
            }
            NOT_IN_PATH
                    .splitAsStream(line)
                    .flatMap(word -> resolve(step, command.directory(), word).stream())
                    .filter(file -> file.startsWith(project) && !outputs.contains(file) && Files.isRegularFile(file))
                    .filter(file -> Files.isExecutable(file)
                            || SCRIPT.matcher(file.toString()).matches())
                    .forEach(sink::source);
        }
    }

    private static Path playbookDirectory(PlannedStep step) {
        return Path.of(step.evaluation().play().span().source().name())
                .toAbsolutePath()
                .normalize()
                .resolveSibling("");
    }

    private static Optional<Path> resolve(PlannedStep step, String directory, String name) {
        try {
            return Optional.of(
                    playbookDirectory(step).resolve(directory).resolve(name).normalize());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    private void write(Path file) {
        writtenByTask.add(PlannedFiles.canonical(file.toAbsolutePath().normalize()));
    }

    private LocalFileSink sink(boolean hidden) {
        return new LocalFileSink() {
            @Override
            public void data(Path file) {
                read(file, hidden);
            }

            @Override
            public void source(Path file) {
                read(file, false);
            }

            @Override
            public void unknownName(SourceSpan place) {
                unknownNames.add(Path.of(place.source().name()).getFileName() + ":" + place.line());
            }
        };
    }

    private void read(Path file, boolean hidden) {
        Path path = file.toAbsolutePath().normalize();
        // The root is what an empty variable before a slash gives. The kernel's files differ on every read.
        boolean isContent = path.getNameCount() > 0 && !path.startsWith("/proc") && !path.startsWith("/sys");
        if (isContent && !isWritten(path)) {
            reads.merge(path, new Read(hidden, afterCommand), Read::and);
        }
    }

    void finishTask() {
        written.addAll(writtenByTask);
        writtenByTask.clear();
        afterCommand = taskRunsCommand;
    }

    /** Returns the notes about the files of the current play, and begins the next play. */
    List<Note> finishPlay() {
        return Stream.concat(
                        drain(
                                NAME_KNOWN_LATER,
                                "the name of a local file is known later, so an edit of it may not make the plan stale: ",
                                unknownNames),
                        drain(MISSING, "a local file does not exist, so its task fails if it runs: ", missing))
                .toList();
    }

    private static Stream<Note> drain(NoteKind kind, String text, Set<String> found) {
        String places = found.stream().limit(MAX_PLACES).collect(Collectors.joining(", "))
                + (found.size() > MAX_PLACES ? " and " + (found.size() - MAX_PLACES) + " more" : "");
        found.clear();
        return places.isEmpty() ? Stream.empty() : Stream.of(kind.of(text + places));
    }
}
