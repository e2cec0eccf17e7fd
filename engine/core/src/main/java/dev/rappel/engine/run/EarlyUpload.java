package dev.rappel.engine.run;

import dev.rappel.engine.host.HostFileDigest;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.SlowCheck;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Uploads large files while the network is idle: those of the next batch while the current one waits for its services,
 * and those of later tasks during a {@link SlowCheck}. Files are staged at {@link Upload#prefetch}, so the host's own files
 * are untouched until their task runs. Failures are ignored: the task then uploads the file itself and reports any error.
 */
final class EarlyUpload implements AutoCloseable {
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(1);

    /** Waits shorter than this are not reported. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(2);

    /** The timeout for removing staged files, in case the host is unreachable. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A script that creates the staging directory, given the total size of the files as {@code $1}. It requires ample
     * free space, so that the staged files do not use up the space needed at their destinations.
     */
    private static final String CREATE_STAGING = """
        # Makes a place for files that are sent early
        d=%s
        [ -d "$d" ] || { mkdir -p "${d%%/*}" && mkdir -m 700 "$d"; } || exit
        set -- "$1" $(stat -f -c '%%a %%S' "$d")
        [ $(($2 * $3 / 8)) -gt "$1" ]
        """.formatted(Upload.PREFETCH_DIRECTORY);

    private static final String REMOVE_STAGING =
            """
            # Takes away files that were sent early
            rm -rf %1$s %2$s%1$s
            """.formatted(Upload.PREFETCH_DIRECTORY, HostFileDigest.CACHE_DIRECTORY);

    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final RunHosts connections;

    private final PlayPlan plan;
    private final Map<String, Thread> uploads = new LinkedHashMap<>();

    EarlyUpload(RunLog log, RunControl control, RunPlaybook playbook, RunHosts connections, int play) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.connections = connections;
        this.plan = playbook.plan(play);
    }

    /** Starts the planned uploads for these hosts, at most once per host. */
    void begin(List<String> hosts) {
        begin(hosts, plan.tasks());
    }

    private void begin(List<String> hosts, List<TaskPlan> tasks) {
        for (String host : hosts) {
            List<Upload> files = largeFiles(host, tasks);
            if (!files.isEmpty()) {
                uploads.computeIfAbsent(host, _ -> Threads.start("early upload", () -> send(host, files)));
            }
        }
    }

    /** Waits for the uploads that a task needs, and starts those of the later tasks if it is a slow check. */
    void beforeTask(List<String> hosts, int number) throws InterruptedException {
        TaskPlan task = plan.tasks().get(number);
        await(hosts.stream()
                .filter(host -> uploads.containsKey(host) && uploads.get(host).isAlive())
                .filter(host -> !largeFiles(host, List.of(task)).isEmpty())
                .toList());
        if (hosts.stream()
                .flatMap(host -> acts(task, host))
                .anyMatch(act -> act.effects(SlowCheck.class).findAny().isPresent())) {
            begin(
                    hosts.stream().limit(control.settings().forks()).toList(),
                    plan.tasks().subList(number + 1, plan.tasks().size()));
        }
    }

    private static Stream<Act> acts(TaskPlan task, String host) {
        return task.iterations(host).stream()
                .flatMap(outcome -> outcome instanceof PlannedOutcome.Acts(var acts, var _, var _)
                        ? acts.stream()
                        : Stream.empty());
    }

    private List<Upload> largeFiles(String host, List<TaskPlan> tasks) {
        return tasks.stream()
                // Delegated tasks send their files to another host.
                .filter(task -> playbook.play(plan.number())
                        .tasks()
                        .get(task.number())
                        .delegateTo()
                        .isEmpty())
                .flatMap(task -> acts(task, host))
                .flatMap(act -> act.steps().stream())
                .flatMap(step -> step instanceof Step.Put(Upload upload)
                                && upload.content() instanceof FileContent.Local local
                                && local.size() > Upload.PREFETCH_THRESHOLD
                        ? Stream.of(upload.prefetch())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    private void send(String host, List<Upload> files) {
        try {
            HostAccess access = connect(host);
            long size = files.stream().mapToLong(f -> f.content().size()).sum();
            if (access.run(Script.of(CREATE_STAGING, SCRIPT_TIMEOUT, new Value.Int(size)))
                    .ok()) {
                for (Upload file : files) {
                    access.upload(file);
                }
            }
        } catch (Failure ignored) {
            // The task uploads the file itself and reports the error if it persists.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Connects as root if the play runs tasks as root, and otherwise as the login user, who may be root too. Only
     * root can write to the staging directory.
     */
    private HostAccess connect(String host) throws Failure, InterruptedException {
        RunAs root = RunAs.of("root");
        return connections.connect(host, playbook.runsAs(plan.number(), host, root) ? root : RunAs.LOGIN);
    }

    /** Waits for the uploads to these hosts, and reports a long wait. */
    void await(List<String> hosts) throws InterruptedException {
        for (String host : hosts) {
            Thread one = uploads.get(host);
            if (one != null && !control.interruptibly(() -> one.join(REPORT_AFTER))) {
                log.report(new Place(plan.number(), 0, 0, host, "large files"), "large files are still being uploaded");
                boolean _ = control.interruptibly(() -> one.join(Duration.ofDays(1)));
            }
        }
    }

    /** Cancels pending uploads and removes the staged files. */
    @Override
    public void close() {
        uploads.values().forEach(Thread::interrupt);
        List<Thread> cleaning = uploads.entrySet().stream()
                .map(one -> Threads.start("upload cleanup", () -> clean(one.getKey(), one.getValue())))
                .toList();
        boolean interrupted = false;
        for (Thread one : cleaning) {
            try {
                if (!one.join(CLEANUP_TIMEOUT)) {
                    one.interrupt();
                }
            } catch (InterruptedException e) {
                interrupted = true;
                one.interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void clean(String host, Thread sender) {
        try {
            sender.join();
            var _ = connect(host).run(Script.of(REMOVE_STAGING, SCRIPT_TIMEOUT));
        } catch (Failure ignored) {
            // The next run that uploads the file reuses or removes it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
