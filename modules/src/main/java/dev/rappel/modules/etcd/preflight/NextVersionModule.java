package dev.rappel.modules.etcd.preflight;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The version to which a cluster goes next on its way to another one, a minor at a time. */
public final class NextVersionModule
        implements ReadOnlyModule<NextVersionArguments, NextVersionModule.State> {
    /**
     * The place of the cluster on its way.
     *
     * @param from the minor that it leaves; the last one that members still run
     * @param planned whether it gets there only with what is planned before
     * @param authentication only queried if a later step depends on it
     */
    public record State(
            MinorVersion from,
            LocalReleaseFolder releases,
            boolean planned,
            AuthStatus authentication) {
        private MinorVersion to(VersionNumber target) {
            return from.towards(MinorVersion.of(target));
        }

        /** The minors whose release is still needed. */
        private Stream<MinorVersion> way(VersionNumber target) {
            MinorVersion end = MinorVersion.of(target);
            return Stream.iterate(to(target), minor -> minor.towards(end))
                    .limit(1 + Math.abs(end.minor() - to(target).minor()));
        }
    }

    /** The cluster has arrived at this minor. */
    private record Arrived(MinorVersion minor) implements Effect {}

    public static final ModuleSpec<NextVersionArguments> SPEC =
            ModuleSpec.of(
                            "etcd.next_version",
                            NextVersionArguments.class,
                            """
                            The next step of a cluster on its way to a version that is several minors away: etcd \
                            goes one minor at a time. A folder has a release for each of them; a release that is missing \
                            or that a later step would refuse blocks the first step.\
                            """,
                            """
                            - name: The first step
                              etcd.next_version:
                                target: 3.7.4
                                archives: releases
                              run_once: true
                              register: first
                            """)
                    .results(
                            text("from", "The minor that the cluster runs."),
                            text(
                                    "to",
                                    "The minor that comes next; the same at the end of the way."),
                            text("version", "The version to install for that."),
                            text("archive", "Its release on this machine."));

    private static DeclaredOutput text(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.TEXT, doc);
    }

    @Override
    public ModuleSpec<NextVersionArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<NextVersionArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            TreeSet<MinorVersion> runs =
                    ClusterQuery.at(host, MemberAccessByHost.of(call, NextVersionArguments::access))
                            .answered()
                            .stream()
                            .flatMap(a -> MinorVersion.parse(a.status().version()).stream())
                            .collect(Collectors.toCollection(TreeSet::new));
            MinorVersion target = MinorVersion.of(call.args().target());
            MinorVersion from =
                    runs.isEmpty()
                            ? target
                            : runs.first().compareTo(target) < 0 ? runs.first() : runs.last();
            return new State(
                    from,
                    LocalReleaseFolder.of(call.args().archives()),
                    false,
                    LaterSteps.reach34(from, target)
                            ? authentication(host, call)
                            : AuthStatus.UNKNOWN);
        });
    }

    private static AuthStatus authentication(HostAccess host, ModuleCall<NextVersionArguments> call)
            throws InterruptedException {
        try (EtcdClient rpc =
                ClusterQuery.voter(
                        host, MemberAccessByHost.of(call, NextVersionArguments::access))) {
            return rpc.account();
        } catch (Failure unavailable) {
            return AuthStatus.UNKNOWN; // The first step's preflight reports why.
        }
    }

    @Override
    public State predict(State observed, ModuleCall<NextVersionArguments> call, List<Act> earlier) {
        Optional<MinorVersion> arrived =
                earlier.stream()
                        .flatMap(act -> act.effects(Arrived.class))
                        .map(Arrived::minor)
                        .reduce((_, last) -> last);
        return arrived.map(minor -> new State(minor, observed.releases(), true, AuthStatus.UNKNOWN))
                .orElse(observed);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<NextVersionArguments> call) {
        VersionNumber target = call.args().target();
        List<String> missing =
                state.way(target)
                        .filter(minor -> state.releases().of(minor, target).isEmpty())
                        .map(minor ->
                                MinorVersion.of(target).equals(minor)
                                        ? target.written()
                                        : minor.toString())
                        .toList();
        if (!missing.isEmpty()) {
            return new Change.Blocked<>(
                    "there is no release of etcd "
                            + String.join(" and ", missing)
                            + " in "
                            + state.releases().path(),
                    "put the etcd-v….tar.gz there, as etcd publishes it");
        }
        List<ClusterProblem> problems =
                state.planned()
                        ? List.of()
                        : LaterSteps.problems(
                                state.way(target)
                                        .map(minor ->
                                                state.releases().of(minor, target).orElseThrow())
                                        .toList(),
                                state.authentication(),
                                call.args().anyPatch());
        if (!problems.isEmpty()) {
            return new Change.Blocked<>(ProblemsText.seen(problems), ProblemsText.help(problems));
        }
        MinorVersion to = state.to(target);
        if (state.from().equals(to) || call.done().isPresent()) {
            return new Change.None<>();
        }
        Act step =
                Act.quiet(
                                Act.Kind.CHECK,
                                "etcd " + state.from() + " → " + to,
                                "with "
                                        + state.releases()
                                                .of(to, target)
                                                .orElseThrow()
                                                .file()
                                                .getFileName())
                        .having(List.of(new Arrived(to)));
        return new Change.Some<>(
                List.of(step),
                state,
                state.planned() ? Set.of("from", "to", "version", "archive") : Set.of());
    }

    @Override
    public Value.Fields result(State state, ModuleCall<NextVersionArguments> call) {
        VersionNumber target = call.args().target();
        MinorVersion to = state.to(target);
        LocalReleaseFolder.Archive archive = state.releases().of(to, target).orElseThrow();
        return new ResultBuilder()
                .put("from", state.from().toString())
                .put("to", to.toString())
                .put("version", archive.version().written())
                .put("archive", archive.file().toString())
                .fields();
    }
}
