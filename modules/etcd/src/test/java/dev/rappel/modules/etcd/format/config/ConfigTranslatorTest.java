package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Files as they are found on hosts, and what becomes of them. */
final class ConfigTranslatorTest {
    private static final MinorVersion V34 = new MinorVersion(3, 4);
    private static final MinorVersion V35 = new MinorVersion(3, 5);
    private static final MinorVersion V36 = new MinorVersion(3, 6);
    private static final MinorVersion V37 = new MinorVersion(3, 7);
    private static final String UNIT = "/etc/systemd/system/etcd.service";
    private static final String PACKAGED = "/usr/lib/systemd/system/etcd.service";
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/zz-rappel.conf";

    @Test
    void a_gate_that_3_6_does_not_know_leaves_the_command_line_and_nothing_else_changes() {
        ConfigTranslation done = ConfigTranslator.translate(flags("""
            [Service]
            Type=notify
            ExecStart=/usr/local/bin/etcd --name=m1 \\
              --feature-gates=FastLeaseKeepAlive=true,InitialCorruptCheck=true \\
              --data-dir=/var/lib/etcd
            Restart=always
            """, V37), V37, V36);

        assertThat(done.refusals()).isEmpty();
        assertThat(after(done, UNIT)).isEqualTo("""
            [Service]
            Type=notify
            ExecStart=/usr/local/bin/etcd --name=m1 \\
              --feature-gates=InitialCorruptCheck=true \\
              --data-dir=/var/lib/etcd
            Restart=always
            """);
        assertThat(done.rewrites()).hasSize(1);
        assertThat(done.rewrites().getFirst().from()).contains("FastLeaseKeepAlive");
        assertThat(done.flags()).contains("--name=m1", "--feature-gates=InitialCorruptCheck=true");
    }

    @Test
    void the_last_gate_takes_the_whole_flag_with_it() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --name=m1 \\",
                                "  --feature-gates=PriorityRequest=true"),
                        V37),
                V37,
                V36);

        assertThat(after(done, UNIT)).isEqualTo("[Service]\nExecStart=/usr/local/bin/etcd --name=m1\n");
    }

    @Test
    void only_a_misspelled_key_is_unknown() {
        MemberConfig config = ofFile(
                V36,
                lines(
                        "name: m1",
                        "snapshot-cuont: 5",
                        "enable-v2: false",
                        "peer-transport-security:",
                        "client-transport-security:",
                        "  cert-file: /c.pem"));

        assertThat(config.unknownKeys()).extracting(ConfigSetting::name).containsExactly("snapshot-cuont");
    }

    @Test
    void a_configuration_without_anything_new_is_left_alone() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags("[Service]\nExecStart=/usr/bin/etcd --name m1 -data-dir d\n", V37), V37, V36);

        assertThat(done.files()).isEmpty();
        assertThat(done.rewrites()).isEmpty();
    }

    @Test
    void gates_become_flags_in_3_5_and_changed_defaults_are_pinned() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --name=m1"
                                        + " --feature-gates=InitialCorruptCheck=true,LeaseCheckpoint=true"
                                        + " --corrupt-check-time 4h --max-learners=2"),
                        V36),
                V36,
                V35);

        assertThat(after(done, UNIT))
                .isEqualTo(lines(
                        "[Service]",
                        "ExecStart=/usr/local/bin/etcd --name=m1 --experimental-initial-corrupt-check=true"
                                + " --experimental-enable-lease-checkpoint=true"
                                + " --experimental-corrupt-check-time=4h"));
        assertThat(after(done, DROP_IN)).contains("Environment=ETCD_SNAPSHOT_COUNT=10000\n");
    }

    /** Else 3.5 would leave out what 3.6 did, without a word. */
    @Test
    void an_umbrella_gate_expands_except_for_explicit_gates() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --feature-gates=AllAlpha=true,CompactHashCheck=false"),
                        V36),
                V36,
                V35);

        assertThat(done.refusals()).isEmpty();
        assertThat(done.flags())
                .contains(
                        "--experimental-compact-hash-check-enabled=false",
                        "--experimental-initial-corrupt-check=true",
                        "--experimental-enable-lease-checkpoint=true",
                        "--experimental-enable-lease-checkpoint-persist=true",
                        "--experimental-stop-grpc-service-on-defrag=true");
    }

    @Test
    void drops_a_client_certificate_that_no_peer_needs() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --client-cert-file=/c.pem --client-key-file=/c.key"
                                        + " --peer-cert-file=/p.pem --peer-client-cert-file=/p.pem"),
                        V35),
                V35,
                V34);

        assertThat(done.refusals()).isEmpty();
        assertThat(after(done, UNIT))
                .isEqualTo(lines("[Service]", "ExecStart=/usr/local/bin/etcd --peer-cert-file=/p.pem"));
    }

    @Test
    void a_downgrade_to_3_4_pins_defaults_and_sets_the_compatibility_flag() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --name=m1 --logger=zap"
                                        + " --backend-bbolt-freelist-type=map --socket-reuse-port"
                                        + " --peer-cert-allowed-cn=peer"),
                        V35),
                V35,
                V34);

        assertThat(done.refusals()).isEmpty();
        assertThat(after(done, UNIT))
                .isEqualTo(lines(
                        "[Service]",
                        "ExecStart=/usr/local/bin/etcd --name=m1 --logger=zap"
                                + " --experimental-backend-bbolt-freelist-type=map --peer-cert-allowed-cn=peer"));
        assertThat(after(done, DROP_IN))
                .contains("Environment=ETCD_PRE_VOTE=true\n")
                .contains("Environment=ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE=true\n")
                .doesNotContain("ETCD_LOGGER");
    }

    /** A member that was swapped by hand: its configuration is read as one of 3.5. */
    @Test
    void a_boolean_flag_of_the_next_version_takes_no_argument() {
        MemberConfig config = flags(
                lines("[Service]", "ExecStart=/usr/local/bin/etcd --next-cluster-version-compatible --data-dir /x"),
                V35);
        assertThat(config.value("data-dir")).contains("/x");
    }

    /** Its raft snapshots tell when it may go, and nobody reads those here: so it stays. */
    @Test
    void a_downgrade_to_3_4_never_removes_the_compatibility_flag() {
        MemberConfig old = flags(lines("[Service]", "ExecStart=/usr/local/bin/etcd --name=m1"), V35);
        MemberConfig now = config(V34, ConfigTranslator.translate(old, V35, V34).files(), old);
        assertThat(now.value("next-cluster-version-compatible")).contains("true");
        assertThat(ConfigTranslator.translate(now, V35, V34).files()).isEmpty();
        assertThat(ConfigTranslator.translate(now, V34, V34).files()).isEmpty();
        assertThat(ConfigTranslator.translate(now, V34, V35).rewrites())
                .extracting(ConfigTranslation.Rewrite::from)
                .anyMatch(from -> from.contains("NEXT_CLUSTER_VERSION_COMPATIBLE"));
    }

    @Test
    void what_would_weaken_or_break_a_member_of_3_4_is_refused_and_no_file_changes() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/usr/local/bin/etcd --name=m1 --peer-cert-allowed-cn=a,b"
                                        + " --peer-client-cert-file=/p.pem"),
                        V35),
                V35,
                V34);

        assertThat(done.refusals())
                .extracting(ConfigTranslation.Refusal::setting)
                .containsExactly("--peer-cert-allowed-cn=a,b", "--peer-client-cert-file=/p.pem");
        assertThat(done.files()).isEmpty();
    }

    @Test
    void debian_keeps_its_flags_in_a_variable_of_a_file() {
        String file = """
            # mine
            ETCD_NAME="m1"
            DAEMON_ARGS="--listen-peer-urls=http://10.0.0.1:2380 --feature-gates=InitialCorruptCheck=true --log-level=info"
            """;
        MemberConfig config = config(
                V36, Map.of("/usr/lib/systemd/system/etcd.service", """
                    [Service]
                    Environment=DAEMON_ARGS=
                    Environment=ETCD_NAME=%H
                    Environment=ETCD_DATA_DIR=/var/lib/etcd/default
                    EnvironmentFile=-/etc/default/%p
                    ExecStart=/usr/bin/etcd $DAEMON_ARGS
                    """), Map.of("/etc/default/etcd", file), Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V36, V35);

        assertThat(config.value("name")).contains("m1");
        assertThat(config.value("data-dir")).contains("/var/lib/etcd/default");
        assertThat(config.value("log-level")).contains("info");
        assertThat(after(done, "/etc/default/etcd"))
                .isEqualTo(file.replace(
                        "--feature-gates=InitialCorruptCheck=true", "--experimental-initial-corrupt-check=true"));
    }

    private static MemberConfig ofVariable(MinorVersion minor, String environment) {
        String unit = "[Service]\nEnvironmentFile=/e\nExecStart=/b/etcd $OPTIONS\n";
        return config(minor, Map.of(UNIT, unit), Map.of("/e", environment), Map.of());
    }

    @Test
    void flags_in_a_variable_may_have_quotes_of_their_own() {
        for (String written : List.of(
                "OPTIONS=\"--name='m1' --data-dir '/d' --max-learners='1'\"\n",
                "OPTIONS='--name=\"m1\" --data-dir \"/d\" --max-learners=\"1\"'\n",
                "OPTIONS=--name=\"m1\" --data-dir='/d' --max-learners=1\n")) {
            MemberConfig config = ofVariable(V36, written);

            ConfigTranslation done = ConfigTranslator.translate(config, V36, V35);

            assertThat(config.value("name")).contains("m1");
            assertThat(config.value("data-dir")).contains("/d");
            assertThat(done.refusals()).isEmpty();
            assertThat(after(done, "/e"))
                    .isEqualTo(written.replaceFirst(" --max-learners=[^ ]?1['\"]?(?=['\"\n])", ""));
        }
    }

    @Test
    void a_variable_that_goes_on_over_several_lines_is_edited_where_it_stands() {
        String file = """
            # don't
            NOTE=it's mine
            OPTIONS="--name=m1 \\
              --max-learners=1 \\
              --corrupt-check-time=4h"
            """;
        ConfigTranslation done = ConfigTranslator.translate(ofVariable(V36, file), V36, V35);

        assertThat(done.refusals()).isEmpty();
        assertThat(after(done, "/e"))
                .isEqualTo(file.replace("--max-learners=1 \\\n  ", "").replace("--corrupt", "--experimental-corrupt"));
    }

    @Test
    void flags_in_a_variable_of_the_unit_are_edited_there() {
        String unit = lines(
                "[Service]", "Environment=\"OPTIONS=--name=m1 --max-learners=1\" A=b", "ExecStart=/b/etcd $OPTIONS");

        ConfigTranslation done = ConfigTranslator.translate(flags(unit, V36), V36, V35);

        assertThat(after(done, UNIT)).isEqualTo(unit.replace(" --max-learners=1", ""));
    }

    /** With both names, and whatever their values, etcd 3.6 ends at once. */
    @Test
    void an_older_name_that_3_7_ignores_is_not_left_beside_the_newer_one() {
        ConfigTranslation done = ConfigTranslator.translate(
                ofVariable(
                        V37,
                        lines(
                                "ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=0s",
                                "ETCD_CORRUPT_CHECK_TIME=4h",
                                "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=false",
                                "ETCD_EXPERIMENTAL_MEMORY_MLOCK=false",
                                "ETCD_FEATURE_GATES=InitialCorruptCheck=true")),
                V37,
                V36);

        assertThat(after(done, "/e"))
                .isEqualTo(lines(
                        "ETCD_CORRUPT_CHECK_TIME=4h",
                        "ETCD_EXPERIMENTAL_MEMORY_MLOCK=false",
                        "ETCD_FEATURE_GATES=InitialCorruptCheck=true"));
    }

    @Test
    void variables_of_kubespray_are_renamed_and_dormant_ones_do_not_come_alive() {
        MemberConfig config = config(
                V37,
                Map.of(UNIT, "[Service]\nEnvironmentFile=/etc/etcd.env\nExecStart=/b/etcd\n"),
                Map.of(
                        "/etc/etcd.env",
                        lines(
                                "ETCD_NAME=m1",
                                "ETCD_PROXY=off",
                                "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true",
                                "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379")),
                Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V37, V36);

        assertThat(after(done, "/etc/etcd.env"))
                .isEqualTo(lines("ETCD_NAME=m1", "ETCD_PROXY=off", "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379"));
        assertThat(done.flags()).containsExactly("--name=m1");
    }

    @Test
    void a_configuration_file_is_changed_by_whole_keys() {
        MemberConfig config = config(
                V36,
                Map.of(UNIT, "[Service]\nExecStart=/b/etcd --config-file /etc/etcd/etcd.conf.yml\n"),
                Map.of(),
                Map.of("/etc/etcd/etcd.conf.yml", """
                    # the member
                    name: "m1"
                    corrupt-check-time: 14400000000000  # 4 h
                    max-learners: 1
                    auto-compaction-retention: "1h"
                    peer-transport-security:
                      cert-file: "/p.pem"
                      client-cert-auth: true
                    """));

        ConfigTranslation done = ConfigTranslator.translate(config, V36, V35);

        assertThat(done.refusals()).isEmpty();
        assertThat(config.value("peer-cert-file")).contains("/p.pem");
        assertThat(after(done, "/etc/etcd/etcd.conf.yml")).isEqualTo("""
            # the member
            name: "m1"
            experimental-corrupt-check-time: 14400000000000  # 4 h
            auto-compaction-retention: "1h"
            peer-transport-security:
              cert-file: "/p.pem"
              client-cert-auth: true
            snapshot-count: 10000
            auto-compaction-mode: "periodic"
            """);
        assertThat(done.files()).hasSize(1);
    }

    private static MemberConfig ofFile(MinorVersion minor, String text) {
        String unit = "[Service]\nExecStart=/b/etcd --config-file=/c.yml\n";
        return config(minor, Map.of(UNIT, unit), Map.of(), Map.of("/c.yml", text));
    }

    @Test
    void new_keys_stand_in_the_files_own_mapping() {
        String keys = "---\n  name: m1\n  data-dir: /d\n";

        ConfigTranslation done = ConfigTranslator.translate(ofFile(V36, keys + "...\n"), V36, V35);

        assertThat(after(done, "/c.yml")).isEqualTo(keys + "  snapshot-count: 10000\n...\n");
    }

    @Test
    void removes_an_empty_mapping_that_would_crash_3_6() {
        MemberConfig config = ofFile(V35, "name: m1\npeer-transport-security:\n  # cert-file: /p\nmetrics: basic\n");

        assertThat(after(ConfigTranslator.translate(config, V35, V36), "/c.yml"))
                .isEqualTo("name: m1\n  # cert-file: /p\nmetrics: basic\n");
    }

    /** "panic: interface conversion: interface {} is nil, not bool" */
    @Test
    void removes_an_empty_key_that_would_crash_3_6() {
        String file = """
            name: m1
            experimental-initial-corrupt-check:
            experimental-corrupt-check-time:
            experimental-snapshot-catch-up-entries:
            """;
        for (MinorVersion from : List.of(V35, V37)) {
            assertThat(after(ConfigTranslator.translate(ofFile(from, file), from, V36), "/c.yml"))
                    .isEqualTo("name: m1\nexperimental-corrupt-check-time:\n");
        }
    }

    @Test
    void a_file_with_a_mistake_is_refused_with_its_line() {
        assertThat(ofFile(V36, "name: m1\nmetrics: basic\nname: m2\n").parseError())
                .contains("/c.yml: line 3: `name` appears twice in this mapping");
    }

    @Test
    void an_option_is_set_in_the_mapping_where_etcd_looks_for_it() {
        Map<String, String> wanted = Map.of("client-cert-auth", "true");
        String first = "name: m1\nclient-transport-security:";
        Map<String, String> files = Map.of(
                first + "\n  cert-file: /c\n",
                first + "\n  client-cert-auth: true\n  cert-file: /c\n",
                first + " {cert-file: /c}\n",
                first + " {client-cert-auth: true, cert-file: /c}\n",
                first + "\n",
                first + "\n  client-cert-auth: true\n",
                "name: m1\n",
                first + "\n  client-cert-auth: true\n");
        files.forEach((before, after) -> assertThat(
                        after(OptionSetter.set(ofFile(V37, before), V37, wanted, ""), "/c.yml"))
                .isEqualTo(after));
        assertThat(OptionSetter.set(ofFile(V37, "name: m1\n"), V37, Map.of("raft-read-timeout", "7s"), "")
                        .refusals())
                .singleElement()
                .satisfies(r -> assertThat(r.why()).contains("has no key for it"));
    }

    /** etcd reads its file as JSON, and a wrong kind of value ends it. */
    @Test
    void values_are_written_as_a_configuration_file_wants_them() {
        Map<String, String> wanted = new TreeMap<>(Map.of(
                "auto-compaction-retention", "8",
                "grpc-keepalive-interval", "1h0.5s",
                "log-outputs", "stderr,/var/log/etcd",
                "max-wals", "7",
                "strict-reconfig-check", "0"));
        MemberConfig config = ofFile(V37, "name: m1\nauto-compaction-retention: \"1\"\n");
        String written = after(OptionSetter.set(config, V37, wanted, ""), "/c.yml");

        assertThat(written).isEqualTo("""
            name: m1
            auto-compaction-retention: "8"
            grpc-keepalive-interval: 3600500000000
            log-outputs: ["stderr", "/var/log/etcd"]
            max-wals: 7
            strict-reconfig-check: false
            """);
        assertThat(OptionSetter.set(ofFile(V37, written), V37, wanted, "").files())
                .isEmpty();
        assertThat(OptionSetter.set(config, V37, Map.of("corrupt-check-time", "5 min"), "")
                        .refusals())
                .singleElement()
                .satisfies(r -> assertThat(r.why()).contains("does not accept the value 5 min"));
    }

    @Test
    void reads_and_removes_keys_in_a_flow_mapping() {
        MemberConfig config = ofFile(V36, """
            name: m1
            client-transport-security: {cert-file: /s.pem, "key-file": "/s.key"}
            peer-transport-security: {
              client-cert-auth: true,  # odd
              cert-file: /p.pem }
            max-learners: 1
            """);

        ConfigTranslation done = ConfigTranslator.translate(config, V36, V35);

        assertThat(done.refusals()).isEmpty();
        assertThat(config.value("key-file")).contains("/s.key");
        assertThat(config.value("peer-cert-file")).contains("/p.pem");
        assertThat(after(done, "/c.yml")).startsWith("""
            name: m1
            client-transport-security: {cert-file: /s.pem, "key-file": "/s.key"}
            """);
    }

    @Test
    void a_key_in_braces_is_replaced_where_it_stands() {
        ReplacementOption renamed = new ReplacementOption("x", "p.x", Optional.empty(), "string");
        ReplacementOption other = new ReplacementOption("x", "p.x", Optional.of("y"), "string");

        assertThat(replaced("a", List.of())).isEqualTo("{\"b\": '2', c: 3 }");
        assertThat(replaced("b", List.of(renamed))).isEqualTo("{a: 1, x: '2', c: 3 }");
        assertThat(replaced("c", List.of(other))).isEqualTo("{a: 1, \"b\": '2', x: \"y\" }");
    }

    private static String replaced(String key, List<ReplacementOption> instead) {
        String before = "peer-transport-security: ";
        String text = before + "{a: 1, \"b\": '2', c: 3 }";
        return ofFile(V36, text).settings().stream()
                .map(ConfigSetting::location)
                .filter(p ->
                        p instanceof SettingLocation.FileKey file && file.key().endsWith("." + key))
                .map(p -> TextEdit.apply(text, ((SettingLocation.FileKey) p).rewrite(instead)))
                .map(done -> done.substring(before.length()))
                .collect(Collectors.joining());
    }

    @Test
    void a_file_that_is_all_in_braces_is_refused_with_the_line_and_the_way_to_write_it() {
        ConfigTranslation done = ConfigTranslator.translate(ofFile(V36, "# m1\n{name: m1}\n"), V36, V35);

        assertThat(done.refusals()).hasSize(1);
        assertThat(done.refusals().getFirst().why()).contains("line 2 ", "write each key on a line of its own");
    }

    @Test
    void names_that_a_certificate_must_have_are_never_lost_in_a_file() {
        MemberConfig config = config(
                V35,
                Map.of(UNIT, "[Service]\nExecStart=/b/etcd --config-file=/c.yml\n"),
                Map.of(),
                Map.of("/c.yml", """
                    name: m1
                    peer-transport-security:
                      allowed-cn:
                        - peer
                    """));

        ConfigTranslation done = ConfigTranslator.translate(config, V35, V34);

        assertThat(done.refusals()).hasSize(1);
        assertThat(done.refusals().getFirst().setting()).isEqualTo("peer-cert-allowed-cn: peer");
    }

    @Test
    void a_shell_around_etcd_is_replaced_in_a_drop_in_only_where_its_flags_change() {
        Map<String, String> unit = Map.of(
                UNIT,
                lines(
                        "[Service]",
                        "ExecStart=/bin/bash -c \"GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\\\"m1\\\""
                                + " --feature-gates=FastLeaseKeepAlive=false\""));
        MemberConfig running = config(
                V37,
                unit,
                Map.of(),
                Map.of(),
                Optional.of(List.of("/usr/bin/etcd", "--name=m1", "--feature-gates=FastLeaseKeepAlive=false")));
        MemberConfig stopped = config(V37, unit, Map.of(), Map.of());

        ConfigTranslation done = ConfigTranslator.translate(running, V37, V36);
        ConfigTranslation blind = ConfigTranslator.translate(stopped, V37, V36);

        assertThat(after(done, DROP_IN)).endsWith("[Service]\nExecStart=\nExecStart=/usr/bin/etcd \\\n  --name=m1\n");
        assertThat(blind.refusals()).hasSize(1);
    }

    @Test
    void preserves_the_environment_of_a_replaced_wrapper() {
        List<ConfigSources.TextFile> unit = texts(
                Map.of(UNIT, lines("[Service]", "Environment=ETCD_NAME=m1", "ExecStart=/usr/local/sbin/run-etcd")));
        ConfigSources.Running process = new ConfigSources.Running(
                List.of("/usr/bin/etcd", "--feature-gates=PriorityRequest=true"),
                List.of("ETCD_NAME=m1", "ETCD_CLIENT_CERT_AUTH=true", "ETCD_DATA_DIR=/srv/data", "GOGC=50"),
                "/srv",
                "107:110");
        MemberConfig running =
                MemberConfig.of(TestSources.ofUnit(unit, List.of(), Map.of(), Optional.of(process), Map.of()), V37);

        ConfigTranslation done = ConfigTranslator.translate(running, V37, V36);

        assertThat(running.value("data-dir")).contains("/srv/data");
        assertThat(after(done, DROP_IN))
                .endsWith(lines(
                        "ExecStart=/usr/bin/etcd \\",
                        "  --client-cert-auth=true \\",
                        "  --data-dir=/srv/data",
                        "Environment=GOGC=50",
                        "WorkingDirectory=/srv",
                        "User=107",
                        "Group=110"));
    }

    /** etcd refuses a flag beside its variable. */
    @Test
    void wrapper_options_override_the_units_variables() {
        MemberConfig running = MemberConfig.of(
                TestSources.ofUnit(
                        texts(Map.of(
                                UNIT,
                                lines(
                                        "[Service]",
                                        "Environment=ETCD_NAME=a ETCD_DATA_DIR=/a ETCD_METRICS=basic",
                                        "ExecStart=/usr/local/sbin/run-etcd"))),
                        List.of(),
                        Map.of(),
                        Optional.of(new ConfigSources.Running(
                                List.of("/b/etcd", "--name=b", "--feature-gates=PriorityRequest=true"),
                                List.of("ETCD_DATA_DIR=/b", "ETCD_METRICS=basic"),
                                "/",
                                "0:0")),
                        Map.of()),
                V37);

        ConfigTranslation done = ConfigTranslator.translate(running, V37, V36);

        assertThat(running.value("name")).contains("b");
        assertThat(running.value("data-dir")).contains("/b");
        assertThat(after(done, DROP_IN))
                .endsWith(lines(
                        "ExecStart=/b/etcd \\",
                        "  --name=b \\",
                        "  --data-dir=/b",
                        "UnsetEnvironment=ETCD_NAME",
                        "UnsetEnvironment=ETCD_DATA_DIR"));
        assertThat(done.flags()).containsExactly("--name=b", "--data-dir=/b", "--metrics=basic");
    }

    @Test
    void a_packages_unit_is_overruled_not_edited() {
        MemberConfig config = config(
                V36,
                Map.of(
                        "/usr/lib/systemd/system/etcd.service",
                        lines(
                                "[Service]",
                                "Environment=ETCD_CORRUPT_CHECK_TIME=4h",
                                "ExecStart=/usr/bin/etcd --max-learners=1 --name=m1")),
                Map.of(),
                Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V36, V35);

        assertThat(done.files()).extracting(ConfigTranslation.FileChange::path).containsExactly(DROP_IN);
        assertThat(after(done, DROP_IN))
                .contains("ExecStart=\nExecStart=/usr/bin/etcd --name=m1\n")
                .contains("UnsetEnvironment=ETCD_CORRUPT_CHECK_TIME\n")
                .contains("Environment=ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=4h\n");
    }

    @Test
    void flags_become_one_list_of_gates_on_the_way_up() {
        ConfigTranslation done = ConfigTranslator.translate(
                flags(
                        lines(
                                "[Service]",
                                "ExecStart=/b/etcd --experimental-initial-corrupt-check"
                                        + " --feature-gates=LeaseCheckpoint=true"
                                        + " --experimental-compact-hash-check-enabled=true"),
                        V36),
                V36,
                V37);

        assertThat(after(done, UNIT))
                .isEqualTo(
                        lines(
                                "[Service]",
                                "ExecStart=/b/etcd"
                                        + " --feature-gates=LeaseCheckpoint=true,InitialCorruptCheck=true,CompactHashCheck=true"));
    }

    @Test
    void doing_it_twice_changes_nothing_the_second_time() {
        for (MinorVersion[] step : new MinorVersion[][] {{V37, V36}, {V36, V35}, {V35, V34}}) {
            MemberConfig config = flags(
                    lines(
                            "[Service]",
                            "Environment=\"ETCD_NAME=a b\" ETCD_LOG_LEVEL=warn",
                            "ExecStart=/b/etcd --quota-backend-bytes=1"),
                    step[0]);
            ConfigTranslation once = ConfigTranslator.translate(config, step[0], step[1]);
            MemberConfig then = config(step[0], once.files(), config);
            ConfigTranslation twice = ConfigTranslator.translate(then, step[0], step[1]);

            assertThat(twice.files()).as(step[0] + " to " + step[1]).isEmpty();
            assertThat(twice.refusals()).isEmpty();
        }
    }

    @Test
    void the_new_binary_validates_expanded_values() {
        MemberConfig config = config(
                V35,
                Map.of(
                        UNIT,
                        lines(
                                "[Service]",
                                "Environment=ZONE=b.%H",
                                "EnvironmentFile=/etc/etcd.env",
                                "ExecStart=/b/etcd --name %H --data-dir=%S/etcd --initial-cluster-token=${TOKEN} \\",
                                "  --listen-peer-urls=https://${PRIVATE_IP}:2380,https://a.${ZONE}:2380")),
                Map.of("/etc/etcd.env", "PRIVATE_IP=10.0.0.1\n"),
                Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V35, V34);

        assertThat(config.value("data-dir")).contains("/var/lib/etcd");
        assertThat(done.flags())
                .contains("--name=host1", "--listen-peer-urls=https://10.0.0.1:2380,https://a.b.host1:2380")
                .noneMatch(flag -> flag.contains("initial-cluster-token"));
        assertThat(done.files()).extracting(ConfigTranslation.FileChange::path).containsExactly(DROP_IN);
    }

    @Test
    void an_empty_variable_is_not_passed_for_validation() {
        String unit = "[Service]\nEnvironment=ETCD_SNAPSHOT_COUNT= ETCD_NAME=m1\nExecStart=/b/etcd\n";
        assertThat(ConfigTranslator.translate(flags(unit, V37), V37, V37).flags())
                .containsExactly("--name=m1");
    }

    @Test
    void a_variable_is_a_value_after_a_flag_that_wants_one_and_flags_elsewhere() {
        MemberConfig config = config(
                V35,
                Map.of(
                        UNIT,
                        lines(
                                "[Service]",
                                "Environment=NODE=m1 TYPE=map \"MORE=--pre-vote --log-level=warn\"",
                                "ExecStart=/b/etcd --backend-bbolt-freelist-type $TYPE --name $NODE --logger=zap $MORE"
                                        + " --log-level=info")),
                Map.of(),
                Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V35, V34);

        assertThat(config.value("name")).contains("m1");
        assertThat(config.value("log-level")).contains("info");
        assertThat(after(done, UNIT)).contains("etcd --experimental-backend-bbolt-freelist-type=${TYPE} --name $NODE");
        assertThat(after(done, DROP_IN)).doesNotContain("ETCD_LOGGER", "ETCD_PRE_VOTE");
    }

    @Test
    void several_flags_at_the_beginning_of_a_variable_can_go() {
        MemberConfig config = config(
                V35,
                Map.of(UNIT, "[Service]\nEnvironmentFile=/d\nExecStart=/b/etcd $DAEMON_ARGS\n"),
                Map.of(
                        "/d",
                        "DAEMON_ARGS=\"--experimental-compact-hash-check-enabled"
                                + " --experimental-compact-hash-check-time=5m --socket-reuse-port --name=m1\"\n"),
                Map.of());

        assertThat(after(ConfigTranslator.translate(config, V35, V34), "/d")).isEqualTo("DAEMON_ARGS=\"--name=m1\"\n");
    }

    @Test
    void a_value_in_a_packages_unit_is_replaced_and_not_lost() {
        MemberConfig config = packaged("ETCD_FEATURE_GATES=FastLeaseKeepAlive=true,InitialCorruptCheck=true");

        ConfigTranslation done = ConfigTranslator.translate(config, V37, V36);
        MemberConfig now = config(V36, done.files(), config);

        assertThat(after(done, DROP_IN)).doesNotContain("UnsetEnvironment");
        assertThat(now.value("feature-gates")).contains("InitialCorruptCheck=true");
        assertThat(ConfigTranslator.translate(now, V37, V36).files()).isEmpty();
    }

    /** Else the one of the package would count again. */
    @Test
    void a_variable_that_a_file_and_a_packages_unit_have_goes_from_both() {
        MemberConfig config = config(
                V37,
                Map.of(PACKAGED, "[Service]\nEnvironment=ETCD_FEATURE_GATES=PriorityRequest=true\nExecStart=/b/etcd\n"),
                Map.of("/d", "ETCD_FEATURE_GATES=FastLeaseKeepAlive=true\n"),
                Map.of());

        ConfigTranslation done = ConfigTranslator.translate(config, V37, V36);
        MemberConfig now = config(V36, done.files(), config);

        assertThat(after(done, "/d")).isEmpty();
        assertThat(now.value("feature-gates")).isEmpty();
        assertThat(ConfigTranslator.translate(now, V37, V36).files()).isEmpty();
    }

    @Test
    void an_upgrade_restores_variables_that_the_downgrade_unset() {
        MemberConfig config = packaged("ETCD_CORRUPT_CHECK_TIME=4h");

        MemberConfig down =
                config(V35, ConfigTranslator.translate(config, V36, V35).files(), config);
        assertThat(down.value("corrupt-check-time")).isEmpty();
        assertThat(down.value("experimental-corrupt-check-time")).contains("4h");
        assertThat(ConfigTranslator.translate(down, V36, V35).files()).isEmpty();

        MemberConfig up = config(V37, ConfigTranslator.translate(down, V36, V37).files(), down);
        assertThat(up.value("corrupt-check-time")).contains("4h");
        assertThat(ConfigTranslator.translate(up, V36, V37).files()).isEmpty();
    }

    /** Variables, for a flag that 3.7 does not know would have kept it from starting. */
    @Test
    void a_rollback_leaves_alone_what_the_downgrade_did() {
        KnownOptions old = KnownOptions.of(V36);
        for (String flag : old.flags().keySet()) {
            for (String value : List.of(old.flags().get(flag).defaultValue(), "true", "7")) {
                String unit = lines(
                        "[Service]",
                        "Environment=" + ReplacementOption.variable(flag) + "=" + value,
                        "ExecStart=/usr/local/bin/etcd");
                ConfigTranslation down = ConfigTranslator.translate(flags(unit, V37), V37, V36);
                if (down.files().isEmpty() && down.refusals().isEmpty()) {
                    assertThat(ConfigTranslator.translate(flags(unit, V36), V36, V37)
                                    .files())
                            .as(flag + "=" + value)
                            .isEmpty();
                }
            }
        }
    }

    /** The drop-in that {@code systemctl edit} makes is read after all numbered ones. */
    @Test
    void a_shell_in_a_drop_in_of_the_users_is_overruled() {
        MemberConfig config = config(
                V37,
                Map.of(
                        "/etc/systemd/system/etcd.service.d/override.conf",
                        "[Service]\n"
                                + "ExecStart=\n"
                                + "ExecStart=/bin/bash -c 'exec /b/etcd --feature-gates=FastLeaseKeepAlive=true"
                                + " --name=$(hostname)'\n"),
                Map.of(),
                Map.of(),
                Optional.of(List.of("/b/etcd", "--feature-gates=FastLeaseKeepAlive=true", "--name=m1")));

        ConfigTranslation done = ConfigTranslator.translate(config, V37, V36);
        MemberConfig now = config(V36, done.files(), config);

        assertThat(after(done, DROP_IN)).startsWith("# Starts etcd itself, without /bin/bash, whose options had");
        assertThat(done.rewrites().getLast().from()).isEqualTo("the start through /bin/bash");
        assertThat(now.wrapper()).isFalse();
        assertThat(now.value("name")).contains("m1");
        assertThat(ConfigTranslator.translate(now, V37, V36).files()).isEmpty();
    }

    private static MemberConfig packaged(String variable) {
        return config(
                V37,
                Map.of(PACKAGED, "[Service]\nEnvironment=" + variable + "\nExecStart=/b/etcd --name=m1\n"),
                Map.of(),
                Map.of());
    }

    private static String lines(String... lines) {
        return String.join("\n", lines) + "\n";
    }

    private static MemberConfig flags(String unit, MinorVersion minor) {
        return config(minor, Map.of(UNIT, unit), Map.of(), Map.of());
    }

    private static MemberConfig config(
            MinorVersion minor, Map<String, String> units, Map<String, String> environment, Map<String, String> files) {
        return config(minor, units, environment, files, Optional.empty());
    }

    private static MemberConfig config(
            MinorVersion minor,
            Map<String, String> units,
            Map<String, String> environment,
            Map<String, String> files,
            Optional<List<String>> process) {
        return MemberConfig.of(
                TestSources.ofUnit(
                        texts(units),
                        texts(environment),
                        files,
                        process.map(c -> new ConfigSources.Running(c, List.of(), "/", "0:0")),
                        Map.of("H", "host1", "p", "etcd")),
                minor);
    }

    /** As it is read again, the drop-ins in systemd's order: by their names. */
    private static MemberConfig config(
            MinorVersion minor, List<ConfigTranslation.FileChange> changed, MemberConfig old) {
        Map<String, String> units = new TreeMap<>(Comparator.comparing(ConfigTranslatorTest::place));
        Map<String, String> environment = new LinkedHashMap<>();
        old.source().unitFiles().forEach(f -> units.put(f.path(), f.text()));
        old.source().environmentFiles().forEach(f -> environment.put(f.path(), f.text()));
        changed.forEach(f -> (environment.containsKey(f.path()) ? environment : units).put(f.path(), f.after()));
        return config(
                minor, units, environment, Map.of(), old.source().process().map(ConfigSources.Running::command));
    }

    private static String place(String path) {
        return path.endsWith(".service") ? "" : path.substring(path.lastIndexOf('/') + 1);
    }

    private static List<ConfigSources.TextFile> texts(Map<String, String> files) {
        return files.entrySet().stream()
                .map(e -> new ConfigSources.TextFile(e.getKey(), e.getValue()))
                .toList();
    }

    private static String after(ConfigTranslation done, String path) {
        return done.files().stream()
                .filter(f -> f.path().equals(path))
                .map(ConfigTranslation.FileChange::after)
                .findFirst()
                .orElse("(" + path + " does not change)");
    }
}
