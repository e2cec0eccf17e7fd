package dev.rappel.lab.cluster;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.release.EtcdVersion;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Queries a member's status from its own host. */
public final class MemberProbe {

    /**
     * Prints the state of the unit that runs the member, which is either etcd.service or the kubelet. A missing unit
     * is reported as inactive.
     */
    private static final String ACTIVE = "systemctl is-active etcd kubelet | sort | head -n 1\n";

    /** Prints three lines: the unit state, the /version response and etcdctl's endpoint status. */
    private static final String SCRIPT = ACTIVE + """
        url=$1 programs=$2
        shift 2
        version=$(curl --silent --fail --max-time 2 "$@" "$url/version")
        printf '%s\\n' "$version"
        [ -n "$version" ] || exit 0
        """;

    private MemberProbe() {}

    /**
     * Returns the unit state reported by {@code systemctl is-active}, or {@code unreachable} if the host does not
     * respond.
     */
    static String unit(PlacedMember placed) throws InterruptedException {
        try {
            String state = placed.host().exec(ACTIVE).out().strip();
            return state.isEmpty() ? "unreachable" : state;
        } catch (Failure e) {
            return "unreachable";
        }
    }

    static LabMemberStatus query(PlacedMember placed, ClusterSpec spec) throws InterruptedException {
        List<String> arguments = new ArrayList<>();
        arguments.add(placed.member().clientUrl());
        arguments.add(MemberFileLayout.of(spec.style()).binDir());
        arguments.addAll(ClientToolSettings.curl(spec.tls()));
        StringBuilder script = new StringBuilder(SCRIPT);
        ClientToolSettings.etcdctl(spec.tls(), List.of(placed.member().clientUrl()))
                .forEach((k, v) -> script.append("export %s='%s'\n".formatted(k, v)));
        script.append(
                "\"$programs/etcdctl\" endpoint status --write-out=json" + " --dial-timeout=2s --command-timeout=2s\n");
        List<String> lines;
        try {
            LocalCommand.Result result = placed.host().exec(script.toString(), arguments.toArray(String[]::new));
            lines = result.out().lines().toList();
        } catch (Failure e) {
            lines = List.of();
        }
        String unit = lines.isEmpty() || lines.getFirst().isBlank() ? "unreachable" : lines.getFirst();
        return new LabMemberStatus(
                placed.member(), unit, lines.size() < 3 ? Optional.empty() : answer(lines.get(1), lines.get(2)));
    }

    /** Parses the /version response and the JSON output of {@code etcdctl endpoint status}. */
    public static Optional<LabMemberStatus.Answer> answer(String version, String status) {
        try {
            JsonNode versions = JsonMapper.shared().readTree(version);
            JsonNode endpointStatus =
                    JsonMapper.shared().readTree(status).path(0).path("Status");
            JsonNode header = endpointStatus.path("header");
            if (header.isMissingNode()) {
                return Optional.empty();
            }
            String id = header.path("member_id").asString("");
            return Optional.of(new LabMemberStatus.Answer(
                    EtcdVersion.parse(versions.path("etcdserver").asString("")),
                    versions.path("etcdcluster").asString(""),
                    Optional.of(versions.path("storage").asString(""))
                            .filter(text -> !text.isEmpty() && !text.equals("unknown")),
                    new BigInteger(id).toString(16),
                    endpointStatus.path("leader").asString("").equals(id),
                    endpointStatus.path("isLearner").asBoolean(false),
                    endpointStatus.path("raftTerm").asLong(0),
                    endpointStatus.path("raftIndex").asLong(0),
                    header.path("revision").asLong(0),
                    endpointStatus.path("dbSize").asLong(0)));
        } catch (JacksonException | NumberFormatException | Failure e) {
            return Optional.empty();
        }
    }
}
