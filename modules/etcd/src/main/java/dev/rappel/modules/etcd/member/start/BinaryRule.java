package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberContainer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the binary or the image is on the host, and runs there. */
final class BinaryRule implements StartRule {
    /** A binary that has reported its version has run. */
    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        String executable = start.config().executable();
        boolean suspect = start.version().isEmpty()
                && !start.has(MemberStart.Trait.NEW_BINARY)
                && !start.config().wrapper()
                && executable.startsWith("/")
                && ConfigSetting.isLiteral(executable)
                && Stream.of("ExecStartPre", "RootDirectory", "RootImage")
                        .allMatch(key -> start.unit().value(key).isEmpty());
        return suspect ? List.of(BinaryTrial.query(executable, List.of())) : List.of();
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Stream<Fault> broken = probe.lines(queries(start)).stream()
                .limit(1)
                .map(why -> Fault.harm(new HostProblem(
                        start.config().executable() + " does not run: " + why,
                        "install an etcd release for " + start.member().host().arch())));
        // The engine may be able to pull the image.
        Optional<Fault> image = MemberContainer.imageProblem(start.member())
                .filter(_ -> !start.has(MemberStart.Trait.NEW_BINARY))
                .map(Fault::risk);
        return Stream.concat(broken, image.stream()).toList();
    }
}
