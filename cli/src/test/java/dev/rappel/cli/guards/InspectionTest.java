package dev.rappel.cli.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.guards.Inspection.Finding;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.registry.GuardReport.Member;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class InspectionTest {
    private static final GuardVerdict REFUSED =
            new GuardVerdict.Denied("ledger requires that a majority remains", "", ModuleCall.nothing());
    private static final Member A = member("a", true, true, "role", "leader");
    private static final Member B = member("b", true, false, "role", "follower");
    private static final Member C = member("c", true, false, "role", "follower");

    private final KnownSecrets secrets = new KnownSecrets();
    private final SequencedMap<String, Failure> failures = new LinkedHashMap<>();

    private static Member member(String name, boolean healthy, boolean leader, String... keys) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        for (int i = 0; i < keys.length; i += 2) {
            values.put(keys[i], new Value.Text(keys[i + 1]));
        }
        return new Member(name, keys.length > 0, healthy, leader, new Value.MapValue(values));
    }

    private static Finding view(String host, String self, Member... members) {
        return view(host, "c1", self, GuardVerdict.UNCONDITIONAL, members);
    }

    private static Finding view(String host, String id, String self, GuardVerdict verdict, Member... members) {
        List<GuardReport.Rule> rules = List.of(
                new GuardReport.Rule("a majority remains", Optional.of(verdict instanceof GuardVerdict.Allowed)),
                new GuardReport.Rule("it is no donor", Optional.empty()));
        return finding(host, new GuardReport.Clustered(id, self, List.of(members), rules, verdict), "self: " + self);
    }

    private static Finding finding(String host, GuardReport.State state, String... output) {
        return new Finding(host, "ledger", new GuardReport("ledgerd.service", state, List.of(output)));
    }

    private Inspection inspection(Finding... findings) {
        return new Inspection(List.of("h1", "h2", "h3"), List.of(findings), failures);
    }

    private String text(Inspection inspection, boolean verbose) {
        OutputSanitizer style = new OutputSanitizer(TerminalCapabilities.PLAIN, secrets);
        return String.join("\n", InspectionText.lines(inspection, verbose, style)) + "\n";
    }

    private String json(Inspection inspection) {
        return new InspectionJson(secrets, true)
                .lines(inspection).stream().map(ObjectNode::toString).collect(Collectors.joining("\n"));
    }

    private static void assertFails(Inspection inspection, Failure.Kind kind, String what) {
        assertThat(inspection.failure().orElseThrow())
                .returns(kind, Failure::kind)
                .returns(what, Failure::what);
    }

    @Test
    void a_cluster_is_printed_once() {
        Inspection inspection = inspection(view("h1", "a", A, B, C), view("h2", "b", A, B, C));

        assertThat(inspection.failure()).isEmpty();
        assertThat(text(inspection, false)).isEqualTo("""
            ledger cluster c1 is healthy: 3 members, leader a

            MEMBER  HOST  HEALTHY  LEADER  SPARE  ROLE
            a       h1    yes      yes     yes    leader
            b       h2    yes      -       yes    follower
            c       -     yes      -       -      follower

            no matching process: h3
            """);
    }

    @Test
    void a_member_that_is_down_fails_the_check() {
        Member down = member("c", false, false);
        Inspection inspection = inspection(
                view("h1", "c1", "a", REFUSED, A, B, down),
                view("h2", "c1", "b", REFUSED, A, B, down),
                finding("h3", new GuardReport.Stopped()));

        assertFails(inspection, Failure.Kind.REFUSED, "1 cluster is unhealthy, 1 unit is stopped");
        assertThat(text(inspection, false)).isEqualTo("""
            ledger cluster c1 is UNHEALTHY: 2 of 3 members healthy, leader a

            MEMBER  HOST  HEALTHY    LEADER  SPARE  ROLE
            a       h1    yes        yes     NO     leader
            b       h2    yes        -       NO     follower
            c       -     NO ANSWER  -       -      -

            cannot spare a, b: ledger requires that a majority remains

            STOPPED: ledgerd.service on h3
            """);
        assertThat(text(inspection, true)).startsWith("""
            h1: the ledger probe of ledgerd.service printed
              | self: a
              false   a majority remains
              skipped it is no donor
            """);
    }

    @Test
    void a_stopped_member_that_its_peers_have_forgotten_fails_the_check() {
        Inspection inspection = inspection(view("h1", "a", A, B), finding("h3", new GuardReport.Stopped()));

        assertFails(inspection, Failure.Kind.REFUSED, "1 unit is stopped");
    }

    @Test
    void one_dissenting_view_is_shown_and_fails_the_check() {
        Inspection inspection = inspection(
                view("h1", "a", A, B, C), view("h2", "b", A, B, member("c", false, false)), view("h3", "c", A, B, C));

        assertFails(inspection, Failure.Kind.REFUSED, "1 cluster is unhealthy");
        assertThat(text(inspection, false))
                .contains("c       h3    DISPUTED", "views differ: c is healthy for h1 h3; not answering for h2");
        assertThat(json(inspection)).contains("\"views\":{\"healthy\":[\"h1\",\"h3\"],\"no_answer\":[\"h2\"]}");
    }

    @Test
    void views_with_different_leaders_fail_the_check() {
        Inspection inspection = inspection(
                view("h1", "a", A, B),
                view(
                        "h2",
                        "b",
                        member("a", true, false, "role", "follower"),
                        member("b", true, true, "role", "leader")));

        assertFails(inspection, Failure.Kind.REFUSED, "1 cluster is unhealthy");
        assertThat(text(inspection, false)).contains("views differ: a is the leader for h1; healthy for h2");
    }

    @Test
    void views_with_different_members_fail_the_check() {
        Inspection inspection = inspection(view("h1", "a", A, B), view("h3", "c", C));

        assertFails(inspection, Failure.Kind.REFUSED, "1 cluster is unhealthy");
        assertThat(text(inspection, false)).contains("views differ: c is not a member for h1; healthy for h3");
    }

    @Test
    void clusters_with_different_ids_are_separate() {
        Inspection inspection = inspection(view("h1", "a", A, B), view("h3", "c2", "c", GuardVerdict.UNCONDITIONAL, C));

        assertThat(inspection.failure()).isEmpty();
        assertThat(text(inspection, false))
                .contains("cluster c1 is healthy: 2 members", "cluster c2 is healthy: 1 member");
    }

    @Test
    void hosts_that_claim_the_same_member_are_pointed_out() {
        assertThat(text(inspection(view("h1", "a", A, B), view("h2", "a", A, B)), false))
                .contains("note: h1, h2 each claim to be a");
    }

    @Test
    void finding_no_member_fails_the_check() {
        assertFails(inspection(), Failure.Kind.REFUSED, "no cluster member was found on 3 hosts");
        assertFails(
                inspection(finding("h1", new GuardReport.Standalone())),
                Failure.Kind.REFUSED,
                "no cluster member was found on 3 hosts");
    }

    @Test
    void a_standalone_server_beside_a_cluster_is_only_listed() {
        Inspection inspection = inspection(view("h1", "a", A, B), finding("h3", new GuardReport.Standalone()));

        assertThat(inspection.failure()).isEmpty();
        assertThat(text(inspection, false)).contains("standalone: ledgerd.service on h3");
    }

    @Test
    void a_host_that_cannot_be_queried_or_reached_fails_the_check() {
        Failure denied = Failure.of(Failure.Kind.FAILED, "the probe failed").evidence(List.of("access denied"));
        Finding[] findings = {view("h1", "a", A, B, C), finding("h2", new GuardReport.Unknown(denied))};

        assertFails(inspection(findings), Failure.Kind.REFUSED, "1 server is not queryable");

        failures.put("h3", Failure.of(Failure.Kind.UNREACHABLE, "cannot connect to h3"));

        assertFails(inspection(findings), Failure.Kind.UNREACHABLE, "1 server is not queryable, 1 host is unreachable");
        assertThat(text(inspection(findings), false))
                .contains(
                        "cannot query ledgerd.service on h2: the probe failed\n",
                        "| access denied",
                        "cannot connect to h3");
        assertThat(json(inspection(findings))).contains("\"state\":\"unqueryable\"", "\"state\":\"unreachable\"");
    }

    @Test
    void keys_beyond_80_columns_are_named_instead() {
        String wide = "x".repeat(40);
        String text =
                text(inspection(view("h1", "a", member("a", true, true, "one", wide, "two", wide, "n", "1"))), false);

        assertThat(text).contains("not shown: two (").containsPattern("ONE +N\n");
        assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void text_from_hosts_shows_no_secret_and_no_escape() {
        String secret = "correct-horse-battery-staple-0123456789";
        secrets.add(secret);
        String hostile = "\033[2J" + secret;
        Member member = member(hostile, true, true, "role", secret, "note", hostile);
        GuardVerdict denied = new GuardVerdict.Denied(hostile, hostile, ModuleCall.nothing());
        Failure failure = Failure.of(Failure.Kind.FAILED, hostile).why(hostile).evidence(List.of(hostile));
        Inspection inspection = inspection(
                view("h1", hostile, hostile, denied, member),
                view("h2", hostile, "b", new GuardVerdict.Allowed(ModuleCall.nothing(), true, List.of(hostile)), B),
                view("h2", "c2", "b", GuardVerdict.UNCONDITIONAL, member("b", true, true, "role", secret)),
                new Finding(
                        "h3", "ledger", new GuardReport(hostile, new GuardReport.Unknown(failure), List.of(hostile))));

        assertThat(List.of(text(inspection, true), json(inspection)))
                .allSatisfy(output -> assertThat(output).contains("[2J").doesNotContain("\033", "correct-horse"));
    }
}
