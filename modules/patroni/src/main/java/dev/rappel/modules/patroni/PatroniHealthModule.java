package dev.rappel.modules.patroni;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.patroni.cluster.ClusterView;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the Patroni clusters that have a member on a host. */
public final class PatroniHealthModule implements ReadOnlyModule<PatroniHealthArguments, List<LocalMember>> {
    public static final ModuleSpec<PatroniHealthArguments> SPEC = ModuleSpec.of(
                    "patroni.health", PatroniHealthArguments.class, """
        Checks that each Patroni cluster with a member on the host is healthy. It must have a primary and \
        must not be paused, every replica must stream unless it is delayed, a standby leader must have a source, and synchronous mode must have its standbys.\
        """, """
        - name: Check the cluster health
          patroni.health:
          become: true
        """)
            .results(
                    Outputs.text("summary", "The role of each member on the host."),
                    Outputs.text("restart_reasons", "Why PostgreSQL needs a restart; empty if it does not."));

    @Override
    public ModuleSpec<PatroniHealthArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<List<LocalMember>> observe(ModuleCall<PatroniHealthArguments> call) {
        return new ObservationMethod.Direct<>(
                host -> LocalMember.on(host, call.args().scope(), call.args().settings()));
    }

    @Override
    public Change<List<LocalMember>> diff(List<LocalMember> members, ModuleCall<PatroniHealthArguments> call) {
        for (LocalMember member : members) {
            String cluster = "the Patroni cluster " + member.cluster();
            List<String> problems = member.view().problems();
            if (!problems.isEmpty()) {
                return new Change.Blocked<>(
                        cluster + " is unhealthy: " + String.join("; ", problems),
                        "see the logs of Patroni and PostgreSQL on those hosts",
                        Change.Lifted.BY_PROGRAMS);
            }
            if (member.view().paused()) {
                return new Change.Blocked<>(
                        cluster + " is paused, so it would not fail over",
                        "resume the cluster",
                        Change.Lifted.BY_PROGRAMS);
            }
        }
        return new Change.None<>();
    }

    @Override
    public Value.MapValue result(List<LocalMember> members, ModuleCall<PatroniHealthArguments> call) {
        return new ResultBuilder()
                .put(
                        "summary",
                        members.stream()
                                .map(member -> summary(member) + caveat(member.view()))
                                .collect(Collectors.joining("; ")))
                .put(
                        "restart_reasons",
                        members.stream()
                                .flatMap(member -> member.restartReasons(true).stream())
                                .distinct()
                                .collect(Collectors.joining(", ")))
                .fields();
    }

    /** Names what the check could not verify. */
    private static String caveat(ClusterView view) {
        return view.leader()
                .filter(leader ->
                        view.isStandbyCluster() && leader.hasWalSource().isEmpty())
                .map(leader ->
                        " (not checked: Patroni before 3.0.4 does not report a standby leader that is not streaming;"
                                + " include the host of " + leader.name() + " in the play)")
                .orElse("");
    }

    private static String summary(LocalMember member) {
        ClusterView view = member.view();
        if (view.leads()) {
            return "%s of %s, with %s"
                    .formatted(
                            view.isStandbyCluster() ? "standby leader" : "primary",
                            member.cluster(),
                            QuantityText.count(view.others().size(), "replica"));
        }
        return (view.isSynchronous(view.own()) ? "synchronous standby of " : "replica of ")
                + member.cluster()
                + (view.own().isDelayed() ? ", delayed" : view.isCaughtUp(view.own()) ? ", caught up" : ", lagging")
                + (view.own().mayBePromoted() ? "" : ", may not be promoted");
    }
}
