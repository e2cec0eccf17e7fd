package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Act.Kind;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Plans and events made by hand, of every kind there is. */
public final class Samples {
    static final Instant AT = Instant.parse("2026-11-21T10:02:11Z");
    static final String SECRET = "hunter2-and-more";

    private Samples() {}

    static KnownSecrets secrets() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.add(SECRET);
        return secrets;
    }

    static OutputSanitizer plain() {
        return new OutputSanitizer(TerminalCapabilities.PLAIN, secrets());
    }

    static OutputSanitizer ascii() {
        return new OutputSanitizer(new TerminalCapabilities(false, StandardCharsets.US_ASCII, 80), secrets());
    }

    static Act config() {
        return new Act(
                Kind.CHANGE,
                "/etc/hello.conf",
                "content, 0644 → 0600",
                Optional.of(new Act.Difference(
                        new Value.Text("a=1\nb=2\nc=3\nd=4\ne=5\nf=6\n"),
                        new Value.Text("a=1\nb=2\nc=3\nd=4\ne=55\nf=6\npassword=" + SECRET + "\n"))),
                false,
                List.of());
    }

    static Act restart() {
        return new Act(Kind.INTERRUPT, "hello.service", "restart", Optional.empty(), true, List.of());
    }

    static Plan plan() {
        PlannedOutcome create = acts(Act.quiet(Kind.CREATE, "/opt/hello", "folder, 0755"));
        PlannedOutcome change = acts(config());
        PlannedOutcome hidden = acts(new Act(
                Kind.CHANGE,
                "/etc/hello.key",
                "content",
                Optional.of(new Act.Difference(
                        new Value.Secret(new Value.Text("old")), new Value.Secret(new Value.Text("new")))),
                false,
                List.of()));
        PlannedOutcome restart = new PlannedOutcome.Acts(
                List.of(restart()),
                Optional.of("a service that was restarted stays restarted"),
                new TreeSet<>(List.of("pid")));
        PlannedOutcome blocked = new PlannedOutcome.Blocked(
                "2 of 3 hosts must stay up", "h2 is down", "start h2 first: systemctl start");
        PlayPlan before = new PlayPlan(
                0,
                "Before",
                "all hosts at once",
                false,
                List.of("h1", "h2", "h3"),
                List.of(
                        task(0, "The folder", create, create, new PlannedOutcome.Same()),
                        task(1, "Its owner", blocked, new PlannedOutcome.Same(), create),
                        task(
                                2,
                                "Nothing to see",
                                new PlannedOutcome.Same(Optional.of("the disk is slow")),
                                new PlannedOutcome.Skipped("when: false"),
                                new PlannedOutcome.Same())));
        PlayPlan roll = new PlayPlan(
                1,
                "Roll",
                "one host at a time, last: leader (now h1)",
                true,
                List.of("h2", "h3", "h1"),
                List.of(
                        task(0, "The configuration of the service", change, change, change),
                        task(1, "The key", hidden, hidden, hidden),
                        task(2, "It runs what is installed", restart, restart, restart),
                        task(
                                3,
                                "It serves",
                                new PlannedOutcome.Later("said.stdout"),
                                new PlannedOutcome.Later("said.stdout"),
                                new PlannedOutcome.Same())));
        PlayPlan after = new PlayPlan(
                2,
                "After",
                "all hosts at once",
                false,
                List.of("h1", "h2", "h3"),
                List.of(task(
                        0,
                        "Nothing",
                        new PlannedOutcome.Same(),
                        new PlannedOutcome.Same(),
                        new PlannedOutcome.Same())));
        return new Plan("7K3", AT, asked(), List.of(), List.of(before, roll, after));
    }

    /** The same hosts with nothing to do. */
    static Plan nothing() {
        return new Plan("7K4", AT, asked(), List.of(), List.of(plan().plays().getLast()));
    }

    private static PlanRequest asked() {
        return new PlanRequest(
                List.of("roll.yml"), List.of("hosts.yml"), Optional.empty(), List.of(), List.of(), List.of(), false);
    }

    private static PlannedOutcome acts(Act act) {
        return new PlannedOutcome.Acts(List.of(act), Optional.empty(), new TreeSet<>());
    }

    private static TaskPlan task(int number, String title, PlannedOutcome h1, PlannedOutcome h2, PlannedOutcome h3) {
        return new TaskPlan(
                number,
                title,
                "copy",
                "roll.yml:7:5",
                List.of(
                        new TaskPlan.HostPlan("h1", List.of(h1)),
                        new TaskPlan.HostPlan("h2", List.of(h2)),
                        new TaskPlan.HostPlan("h3", List.of(h3))));
    }

    /** One of each kind of event, in an order in which they could happen. */
    public static List<Event> events() {
        Place conf = new Place(1, 0, 0, "h2", "The configuration");
        Place start = new Place(1, 2, 0, "h2", "It runs what is installed");
        Place start3 = new Place(1, 2, 0, "h3", "It runs what is installed");
        Value.MapValue seen = new Value.MapValue(new LinkedHashMap<>());
        Failure failure = Failure.of(Failure.Kind.FAILED, "hello.service did not start")
                .why("its main process ended with status 1 after 0.2 s")
                .help("journalctl -u hello.service on h3")
                .evidence(List.of("hello[77]: cannot bind", "hello[77]: password " + SECRET));
        Failure gone = Failure.of(Failure.Kind.UNREACHABLE, "h4 (10.0.0.4 port 22) does not answer")
                .why("no answer within 10 s")
                .help("ssh -p 22 10.0.0.4 true");
        RollbackRecipe.Input previous = new RollbackRecipe.Input("OLD", "the previous release");
        return List.of(
                new Event.RunStarted(AT, "20261121-100211-7K3", plan(), "/state/journal.jsonl", "ops on jump", 4711),
                new Event.OtherRunSeen(AT, List.of("h1", "h2"), "ops on jump, run 20261121-100211-7K3, process 812"),
                new Event.LeftoversStopped(AT, "h2", List.of("sleep (process 812)")),
                new Event.RollbackChanged(
                        AT,
                        Optional.of(new RollbackRecipe(
                                Optional.of("back.yml"),
                                List.of("archive=OLD"),
                                List.of(previous),
                                List.of("archive"),
                                Optional.empty()))),
                new Event.PlayStarted(AT, 1, "Roll", List.of("h2", "h3", "h1"), true),
                new Event.OrderDecided(AT, 1, Optional.empty(), List.of("h2", "h3", "h1"), List.of("h1")),
                new Event.BatchStarted(AT, 1, Optional.of("east"), 1, List.of("h2")),
                new Event.TaskStarted(AT, conf, Optional.empty()),
                new Event.ChangeStarted(
                        AT,
                        conf,
                        "h2",
                        "copy",
                        Optional.of("root"),
                        List.of(config()),
                        new Undo.Impossible("nobody knows " + SECRET)),
                new Event.ActStarted(AT, conf, 0, config(), false),
                new Event.ActEnded(AT, conf, 0, config(), false, Duration.ofMillis(30)),
                new Event.ResultKnown(AT, conf, seen, seen),
                new Event.TaskEnded(AT, conf, TaskEnd.CHANGED, "", Duration.ofMillis(1400)),
                new Event.Message(AT, conf, "two\nlines with " + SECRET, 0),
                new Event.GuardAsked(AT, start, restart(), new GuardVerdict.Allowed(seen)),
                new Event.Progress(AT, start, "waiting for the port (1/60s)"),
                new Event.Progress(AT, start, "waiting for the port (2/60s)"),
                new Event.TaskEnded(AT, start, TaskEnd.SAME, "", Duration.ofMillis(3)),
                new Event.HostDone(AT, 1, "h2"),
                new Event.BatchEnded(AT, 1, 1, List.of("h2"), Duration.ofMillis(2600), true),
                new Event.Sampled(AT, "clients", seen),
                new Event.BatchConfirmed(AT, 1, List.of("h3"), true),
                new Event.SoakStarted(AT, 1, Duration.ofSeconds(2)),
                new Event.StopRequested(AT),
                new Event.TaskEnded(
                        AT, new Place(1, 1, 0, "h3", "The key"), TaskEnd.SKIPPED, "when: false", Duration.ZERO),
                new Event.GuardAsked(AT, start3, restart(), new GuardVerdict.Denied("h2 is down", "start it", seen)),
                new Event.TaskFailed(AT, start3, failure),
                new Event.TaskEnded(AT, start3, TaskEnd.FAILED, "", Duration.ofMillis(90)),
                new Event.ChangeFailed(AT, 1, false),
                new Event.CommandCutOff(AT, 1),
                new Event.ChangeOverwritten(AT, 1),
                new Event.LookupRan(AT, start, "opaque"),
                new Event.MemberReturned(
                        AT, start, new Interruption.Member("db", "h2", "db.service", Optional.of("c1"))),
                new Event.BatchFailed(
                        AT,
                        new BatchFailure(
                                0,
                                1,
                                List.of(new BatchFailure.HostState(
                                        "h3",
                                        Optional.of(failure),
                                        false,
                                        List.of(new BatchFailure.OpenBlock(0, 1, 2))))),
                        true),
                new Event.UndoStarted(AT, "h3", 2),
                new Event.UndoProgressed(AT, List.of(0L, 1L), Entry.State.RESTORED),
                new Event.ActStarted(AT, start3, 0, restart(), true),
                new Event.ActRefused(AT, start3, 0),
                new Event.UndoEnded(AT, "h3", Optional.empty(), List.of(), true, Duration.ofMillis(700)),
                new Event.UndoEnded(AT, "h5", Optional.of(failure), List.of(), false, Duration.ofMillis(700)),
                new Event.HostLost(AT, "h4", gone),
                new Event.BackgroundEnded(AT, "clients", seen, List.of("0 errors", "longest gap 38 ms")),
                new Event.BackgroundEnded(
                        AT,
                        "reads",
                        seen,
                        List.of(),
                        Optional.of(new SummaryTable(
                                List.of(
                                        new SummaryTable.Column("phase", false),
                                        new SummaryTable.Column("errors", true)),
                                List.of(List.of("h2", "0"), List.of(SECRET, "12")),
                                "errors: failed reads"))),
                new Event.RunEnded(
                        AT,
                        "20261121-100211-7K3",
                        List.of(
                                new HostSummary("h2", HostStatus.DONE, 2, 1, 1),
                                new HostSummary("h3", HostStatus.PUT_BACK, 0, 0, 0),
                                new HostSummary("h4", HostStatus.UNREACHABLE, 0, 0, 0),
                                new HostSummary("h5", HostStatus.STUCK, 1, 0, 0),
                                new HostSummary("h6", HostStatus.PARTLY, 1, 0, 0),
                                new HostSummary("h1", HostStatus.UNTOUCHED, 0, 0, 0)),
                        Optional.of(failure),
                        List.of(
                                new NextCommand(
                                        NextCommand.Purpose.RESUME,
                                        List.of("resume", "20261121-100211-7K3"),
                                        List.of()),
                                new NextCommand(
                                        NextCommand.Purpose.ROLLBACK,
                                        List.of("run", "back.yml", "-i", "my hosts.yml", "-e", "archive=OLD"),
                                        List.of(previous))),
                        Duration.ofMillis(83_400)));
    }
}
