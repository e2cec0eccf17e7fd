package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A container that no unit runs, as with Compose. Its engine restarts it, with the configuration it was created with. */
public record StandaloneContainer(String engine, String container) implements Supervisor {
    private static final Duration MARGIN = Duration.ofSeconds(60);

    @Override
    public Optional<HostProblem> refusal(Member member) {
        return member.container().orElseThrow().current().autoRemove()
                ? Optional.of(new HostProblem(
                        "the container " + container + " is removed when it stops, and no unit would create it again",
                        "run it from a systemd unit, or create it without --rm"))
                : ContainerUnit.uninspected(member);
    }

    @Override
    public Optional<HostProblem> versionRefusal(Member member) {
        return VersionOwner.ofContainer(member, member.container().orElseThrow());
    }

    @Override
    public Disruption.Target target(Member member) {
        return new Disruption.Container(container);
    }

    @Override
    public Step start(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, member.process().isPresent() ? "restart" : "start");
    }

    @Override
    public Step launch(Member member, MemberTimeouts timeouts) {
        return start(member, timeouts); // which waits only for the process
    }

    @Override
    public Step startRestored(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "restart");
    }

    @Override
    public Step stop(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "stop");
    }

    @Override
    public Step disable(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "disable");
    }

    @Override
    public Undo.Steps undoStart(Member member, MemberTimeouts timeouts) {
        return new Undo.Steps(
                List.of(stop(member, timeouts)),
                member.process().isPresent() ? List.of(startRestored(member, timeouts)) : List.of());
    }

    private Step control(Member member, MemberTimeouts timeouts, String action) {
        String seconds = Long.toString(Math.max(1, timeouts.stop().toSeconds()));
        return MemberScripts.notingContainer(
                member,
                MemberScripts.run(
                        "container-control.sh", timeouts.total().plus(MARGIN), engine, container, action, seconds));
    }

    @Override
    public Step watch(String name) {
        return MemberScripts.run("container-served.sh", MARGIN, engine, container);
    }

    @Override
    public Script crashQuery(String name) {
        return ScriptFactory.reading(
                "\"$1\" container inspect --format '{{.State.Status}} {{.State.StartedAt}}' \"$2\"", engine, container);
    }

    @Override
    public int staleCrashes() {
        return 0;
    }

    @Override
    public Failure crashFailure(HostAccess host, String name, String start, String why)
            throws Failure, InterruptedException {
        String lines = BestEffortQuery.output(
                host, ScriptFactory.reading("\"$1\" logs --tail 200 \"$2\" 2>&1", engine, container));
        return JournalExplainer.failure(
                host.name(), container, log(name), new ScriptResult(1, "why " + why + "\n" + lines, ""));
    }

    @Override
    public String startLog(String name) {
        return log(name);
    }

    @Override
    public String log(String name) {
        return MemberControls.ofContainer(engine, container).log();
    }

    @Override
    public String describe(String name) {
        return "the container " + container;
    }

    @Override
    public String definition(Member member) {
        return engine + " inspect " + container;
    }

    @Override
    public String enableCommand(Member member) {
        return engine + " update --restart=always " + container;
    }

    @Override
    public List<Step> beforeEdit(Member member) {
        return List.of();
    }

    @Override
    public String startCommand(Member member) {
        return ShellWords.join(List.of(engine, member.activity().isDown() ? "start" : "restart", container));
    }

    @Override
    public String stopCommand(Member member) {
        return ShellWords.join(List.of(engine, "stop", container));
    }
}
