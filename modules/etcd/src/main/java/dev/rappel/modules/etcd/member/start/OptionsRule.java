package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.OptionConflicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that etcd accepts its options: the binary judges each one, and {@link OptionConflicts} their combinations. */
final class OptionsRule implements StartRule {
    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        return binary(start)
                .flatMap(path -> start.minor()
                        .map(minor -> BinaryTrial.query(
                                path,
                                ConfigTranslator.translate(start.config(), minor, minor)
                                        .flags())))
                .stream()
                .toList();
    }

    /** Returns the binary to run, unless the running process shows that it accepts these options. */
    private static Optional<String> binary(MemberStart start) {
        if (start.member().isContained()) {
            return runningBinary(start).filter(_ -> !start.isUnchanged());
        }
        return Optional.ofNullable(start.member().binaries().get("etcd"))
                .map(Binary::path)
                .filter(_ -> !start.has(MemberStart.Trait.NEW_BINARY) && !start.isUnchanged());
    }

    /** An image cannot be run without a container, but the binary of a process can, as long as the version stays. */
    private static Optional<String> runningBinary(MemberStart start) {
        return start.member()
                .process()
                .filter(process ->
                        process.version().isPresent() && process.version().equals(start.version()))
                .filter(_ -> start.certaintyOf(Stream.of(StartInput.BINARY)) != StartInput.Certainty.UNKNOWN)
                .map(process -> "/proc/" + process.pid() + "/exe");
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        MemberConfig config = start.config();
        Optional<MinorVersion> minor =
                start.occasion() == Occasion.PREFLIGHT ? start.member().supportedMinor() : start.minor();
        List<HostProblem> inAllVersions = OptionConflicts.of(config).toList();
        List<HostProblem> problems = new ArrayList<>(
                minor.map(known -> OptionConflicts.rejectedBy(known, config).toList())
                        .orElse(inAllVersions));
        if (problems.isEmpty()) {
            probe.lines(queries(start)).stream()
                    .limit(1)
                    .forEach(why -> problems.add(new HostProblem(
                            (start.member().isContained()
                                            ? "etcd"
                                            : binary(start).orElseThrow()) + " rejects its options: " + why,
                            "fix the options; see "
                                    + config.source().environmentFiles().stream()
                                            .map(file -> file.path() + " and ")
                                            .collect(Collectors.joining())
                                    + start.member().supervisor().definition(start.member()))));
        }
        if (binary(start).isEmpty() && start.occasion() != Occasion.PREFLIGHT) {
            start.member()
                    .runningMinor()
                    .or(start.member()::installedMinor)
                    .ifPresent(from -> minor.ifPresent(to -> config.flagsRemovedBetween(from, to)
                            .forEach(flag -> problems.add(new HostProblem(
                                    "--%s (%s): etcd %s has no such flag, and would exit at startup"
                                            .formatted(
                                                    flag.name(), flag.location().at(), to),
                                    "translate the options first, with etcd.config")))));
        }
        // Without root, a file that completes the options may be hidden.
        boolean proven = !start.isUnchanged() && start.member().host().isRoot();
        Stream<Fault> faults = problems.stream()
                .map(problem -> Fault.harmIf(proven, problem))
                .map(fault -> inAllVersions.contains(fault.problem()) ? fault : fault.restingOn(StartInput.BINARY));
        return Stream.of(faults, unknownFlags(start), unknownKeys(start))
                .flatMap(Function.identity())
                .toList();
    }

    /** The binary of another image is not run. It may be a patch with a flag that Rappel does not know yet. */
    private static Stream<Fault> unknownFlags(MemberStart start) {
        return start.config().unknownFlags().stream()
                .filter(_ -> start.member().isContained()
                        && !start.isUnchanged()
                        && binary(start).isEmpty())
                .map(flag -> Fault.advice(new HostProblem(
                        "--%s (%s) is not a known flag, so etcd may exit at startup"
                                .formatted(flag.name(), flag.location().at()),
                        "check its spelling")));
    }

    private static Stream<Fault> unknownKeys(MemberStart start) {
        return start.config().unknownKeys().stream()
                .filter(_ -> !start.isUnchanged())
                .map(key -> Fault.advice(new HostProblem(
                        key.location().at() + " is not a known option, and etcd ignores such keys silently",
                        "check its spelling")));
    }
}
