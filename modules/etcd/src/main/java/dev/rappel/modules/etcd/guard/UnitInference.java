package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.InferredVariables;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the members' units where {@code etcd_unit} is not set, and the members that have no name in the inventory.
 *
 * <p>A host's only server is its member if {@code etcd.service} is absent, or is neither enabled nor has data, and all
 * hosts report one cluster ID. In any other case the default stays, and the tasks name the other server.
 */
record UnitInference(List<HostAccess> hosts, GuardSettings settings) {
    private static final String DEFAULT_UNIT = MemberAccess.DEFAULTS.unit();
    private static final String OTHER_DATA = ScriptFactory.text(UnitInference.class, "other-data.sh");
    private static final NoteKind UNNAMED_MEMBERS = new NoteKind("etcd-unnamed-members");
    private static final int MAX_CONCURRENT_HOSTS = 50;

    /** These create, remove or replace a member's data, which must be the one that the operator has named. */
    private static final Set<String> NEVER_INFERRED = Set.of(
            "etcd.bootstrap",
            "etcd.create_preflight",
            "etcd.create_reset",
            "etcd.install",
            "etcd.join",
            "etcd.leave",
            "etcd.lost_member",
            "etcd.diverged_member",
            "etcd.stray_member",
            "etcd.restore",
            "etcd.restore_preflight");

    /** @param runs whether the configured unit has a process */
    private record Look(HostAccess host, MemberAccess access, boolean isSet, boolean runs, OtherEtcdInstances others) {

        long cluster(String unit) throws Failure, InterruptedException {
            return new Etcd(host, withUnit(access, unit)).status().cluster();
        }
    }

    InferredVariables infer(Set<String> modules) throws InterruptedException {
        List<Look> looks;
        try {
            looks = new Parallel(MAX_CONCURRENT_HOSTS)
                    .map(hosts, this::look).stream().flatMap(Optional::stream).toList();
        } catch (Failure unknown) {
            return InferredVariables.NONE;
        }
        List<Note> notes = new ArrayList<>();
        for (Look look : looks) {
            unnamedMembers(look).map(UNNAMED_MEMBERS::of).ifPresent(notes::add);
        }
        boolean mayInfer = looks.size() == hosts.size() && Collections.disjoint(modules, NEVER_INFERRED);
        return new InferredVariables(mayInfer ? units(looks) : Map.of(), Notices.of(notes));
    }

    /** Returns the connections with the inferred units. */
    MemberAccessByHost applyTo(MemberAccessByHost configured) throws InterruptedException {
        Map<String, Map<String, String>> inferred = infer(Set.of()).byHost();
        return host -> Optional.ofNullable(inferred.get(host.name()))
                .map(variables -> variables.get(MemberAccess.UNIT_VARIABLE))
                .map(unit -> withUnit(configured.of(host), unit))
                .orElseGet(() -> configured.of(host));
    }

    private static MemberAccess withUnit(MemberAccess access, String unit) {
        return access.at(unit, Optional.empty());
    }

    /** Makes the query with which the first task begins anyway. Returns empty if it fails, or if the member is reached by its URL. */
    private Optional<Look> look(HostAccess host) throws Failure, InterruptedException {
        MemberAccess access = settings.fromVariables(MemberAccess.class, host.name());
        if (access.endpoint().isPresent()) {
            return Optional.empty();
        }
        boolean isSet = settings.variable(MemberAccess.UNIT_VARIABLE, host.name(), false)
                .isPresent();
        ScriptResult reply = host.run(MemberConnector.firstQuery(access));
        if (!reply.ok()) {
            return Optional.empty();
        }
        ProbeOutput facts = ProbeOutput.parse(reply.out());
        return Optional.of(new Look(host, access, isSet, facts.has("pid"), OtherEtcdInstances.of(facts)));
    }

    private Map<String, Map<String, String>> units(List<Look> looks) throws InterruptedException {
        List<Look> open =
                looks.stream().filter(look -> !look.isSet() && !look.runs()).toList();
        if (open.isEmpty() || !open.stream().allMatch(UnitInference::hasOneOtherUnit)) {
            return Map.of();
        }
        try {
            Parallel parallel = new Parallel(MAX_CONCURRENT_HOSTS);
            if (parallel.map(open, UnitInference::isDefaultUnitUnused).contains(false)) {
                return Map.of();
            }
            List<Long> clusters = parallel.map(
                    looks,
                    look -> look.cluster(
                            open.contains(look)
                                    ? servers(look).getFirst().name()
                                    : look.access().unit()));
            return Set.copyOf(clusters).size() > 1
                    ? Map.of()
                    : open.stream()
                            .collect(Collectors.toMap(
                                    look -> look.host().name(),
                                    look -> Map.of(
                                            MemberAccess.UNIT_VARIABLE,
                                            servers(look).getFirst().name())));
        } catch (Failure unknown) {
            return Map.of();
        }
    }

    private static boolean hasOneOtherUnit(Look look) {
        return servers(look).size() == 1
                && servers(look).getFirst().unit().isPresent()
                && look.others().managed().isEmpty();
    }

    /** A gateway or a proxy has no database. */
    private static List<OtherEtcdInstances.Server> servers(Look look) {
        return look.others().servers().stream()
                .filter(server -> server.dataDirectory().isPresent())
                .toList();
    }

    private static boolean isDefaultUnitUnused(Look look) throws Failure, InterruptedException {
        Member member = new MemberDiscovery(BinaryVersionCache.persistent()).on(look.host(), DEFAULT_UNIT);
        if (member.deployment() instanceof Deployment.Absent) {
            return true;
        } else if (member.isContained()
                || member.startsWithHost()
                || !member.activity().isDown()) {
            return false;
        }
        // A masked unit hides its options. The data that the server has open is that server's, whoever else names it.
        Optional<String> data =
                MemberStart.of(Occasion.HEALTH, member).directories().map(MemberStart.Directories::data);
        if (data.isEmpty() && member.isDeployed()) {
            return false;
        }
        String[] parameters = Stream.concat(servers(look).getFirst().dataOnHost().stream(), data.stream())
                .toArray(String[]::new);
        return SafetyQuery.of("the data of " + member.unit(), OTHER_DATA, parameters)
                .lines(look.host())
                .isEmpty();
    }

    /** Returns the inventory's lines for a machine that runs several members of one cluster under one name. */
    private Optional<String> unnamedMembers(Look look) throws InterruptedException {
        Set<String> units = new TreeSet<>();
        servers(look).stream().filter(server -> server.unit().isPresent()).forEach(server -> units.add(server.name()));
        if (look.runs()) {
            units.add(HostMembers.withoutSuffix(look.access().unit()));
        }
        try {
            if (units.size() < 2 || hasOtherName(look.host().name())) {
                return Optional.empty();
            }
            List<String> all = List.copyOf(units);
            List<Long> clusters = Parallel.all(all, look::cluster);
            long own = clusters.get(Math.max(
                    0, all.indexOf(HostMembers.withoutSuffix(look.access().unit()))));
            List<String> members = IntStream.range(0, all.size())
                    .filter(i -> clusters.get(i) == own)
                    .mapToObj(all::get)
                    .toList();
            String name = look.host().name();
            String address = address(name);
            return members.size() < 2
                    ? Optional.empty()
                    : Optional.of(
                            "%s runs %d members of one cluster. To change them, replace it in the inventory group by these names, each with its other variables:\n%s"
                                    .formatted(
                                            name,
                                            members.size(),
                                            members.stream()
                                                    .map(unit -> "    %s-%s: {ansible_host: \"%s\", etcd_unit: \"%s\"}"
                                                            .formatted(
                                                                    name,
                                                                    unit.replaceAll("[^\\w.-]", "-"),
                                                                    address,
                                                                    unit))
                                                    .collect(Collectors.joining("\n"))));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    private boolean hasOtherName(String host) throws Failure {
        for (List<String> stage : settings.likelyPeers(host, Set.of())) {
            for (String peer : stage) {
                if (address(peer).equals(address(host))) {
                    return true;
                }
            }
        }
        return false;
    }

    private String address(String host) throws Failure {
        return settings.variable("ansible_host", host, false).orElse(null) instanceof Value.Scalar address
                ? address.written()
                : host;
    }
}
