package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The hosts of a play, for tests. Member N is named mN, has the address 10.0.0.N, and runs on hN. */
final class FakeCluster {
    private static final String ROUTES = SafetyQuery.withFunctions(ScriptFactory.text(HostRoute.class, "routes.sh"));

    private final List<HostAccess> hosts = new ArrayList<>();
    private final List<MemberReport> reports = new ArrayList<>();

    /**
     * @param initial the number of members in {@code initial-cluster}
     * @param listed the number of members in the member list
     * @param serving the number of members that serve
     */
    FakeCluster(int initial, int listed, int serving) {
        List<ListedMember> members = IntStream.rangeClosed(1, listed)
                .mapToObj(n -> new ListedMember(n, "m" + n, List.of(url(n)), List.of(), false))
                .toList();
        String initialCluster = IntStream.rangeClosed(1, initial)
                .mapToObj(n -> "m" + n + "=" + url(n))
                .collect(Collectors.joining(","));
        for (int n = 1; n <= serving; n++) {
            addHost(n, "--name m" + n + (initial == 0 ? "" : " --initial-cluster " + initialCluster), "");
            reports.add(new MemberReport.Answered(
                    "h" + n, LostMemberSearchTest.status(n, "3.6.14"), "3.6.0", members, List.of(), Optional.empty()));
        }
    }

    static String url(int n) {
        return "http://10.0.0." + n + ":2380";
    }

    /**
     * Adds a host whose etcd is stopped.
     *
     * @param discovered more output of {@code member.sh}
     */
    FakeCluster withStopped(int n, String flags, String discovered) {
        addHost(n, flags, discovered);
        reports.add(new MemberReport.Unresponsive("h" + n, MemberReason.NOT_RUNNING, "", ""));
        return this;
    }

    MemberLocator locator() {
        return new MemberLocator(
                hosts.getFirst(),
                new ClusterState(reports, Map.of()),
                TestMember.discovery(),
                _ -> MemberAccess.DEFAULTS,
                _ -> Optional.empty());
    }

    private void addHost(int n, String flags, String discovered) {
        String discovery = String.join(
                        "\n",
                        "property LoadState=loaded",
                        "user 0",
                        "arch x86_64",
                        "machine m",
                        TestMember.unit("[Service]\nExecStart=/usr/bin/etcd " + flags + "\n"),
                        "binary etcd 00 3.6.14 - /usr/bin/etcd",
                        discovered)
                .strip();
        hosts.add(new LocalHost() {
            @Override
            public String name() {
                return "h" + n;
            }

            @Override
            public List<HostAccess> partitionHosts() {
                return hosts;
            }

            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(
                        0,
                        script.text().equals(ROUTES)
                                ? route(n, ((Value.Text) script.parameters().getFirst()).written())
                                : discovery,
                        "");
            }
        });
    }

    /** The name kvN.test resolves to 10.0.0.N. */
    private static String route(int from, String name) {
        String address = name.replaceFirst("^kv([0-9]+)\\.test$", "10.0.0.$1");
        if (!NameAndAddressMapping.isAddress(address)) {
            return "";
        }
        return address + (address.equals("10.0.0." + from) ? " local " : " ") + address + " src 10.0.0." + from;
    }
}
