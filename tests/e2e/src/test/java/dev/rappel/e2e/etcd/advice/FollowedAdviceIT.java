package dev.rappel.e2e.etcd.advice;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Following the advice of {@code etcd-health} repairs each {@link Damage}, and etcdctl then finds the keys. The seed
 * chooses a sample, and one member, a majority or all for each.
 *
 * <p>{@code -Dadvice.damages=REGEX} selects damages by name, and {@code -Dadvice.members=N} how many members they affect.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FollowedAdviceIT {
    private static final int SAMPLE = 20;
    private static final String FUNCTIONS = ShellResource.text(FollowedAdviceIT.class, "damages.sh");
    private static final EtcdVersion OLDER = new EtcdVersion(3, 5, 37);

    private final TestSite site;
    private StartLab lab;

    FollowedAdviceIT(TestSite site) throws Exception {
        this.site = site;
        this.lab = create(TestSite.NEW);
    }

    private StartLab create(EtcdVersion version) throws Exception {
        ClusterSpec spec = StartLab.spec(3, version).tls(TlsMode.mutual(KeyFormat.PKCS8));
        return StartLab.withCheckpoint(site, version.equals(OLDER) ? spec.flag("enable-v2", "true") : spec);
    }

    static Stream<Arguments> damages() {
        List<Damage> sample = new ArrayList<>(Damage.ALL);
        Collections.shuffle(sample, new Random(Seed.value()));
        String wanted = System.getProperty("advice.damages");
        return Damage.ALL.stream()
                .filter(damage -> wanted == null
                        ? sample.indexOf(damage) < SAMPLE
                        : damage.name().matches(wanted))
                .map(damage -> {
                    int chosen = new SplittableRandom(
                                    Seed.value() + damage.name().hashCode())
                            .nextInt(damage.extents().size());
                    return Arguments.of(
                            damage,
                            Optional.ofNullable(Integer.getInteger("advice.members"))
                                    .filter(damage.extents()::contains)
                                    .orElse(damage.extents().get(chosen)));
                });
    }

    @AfterEach
    void cleanUp() throws Exception {
        lab.execOnAll(FUNCTIONS + "clean_up");
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("damages")
    void the_advice_repairs_the_cluster(Damage damage, int members) throws Exception {
        List<String> victims = lab.roll().hosts().subList(0, members);
        inflict(damage, victims);
        TestRoll roll = lab.roll();
        boolean hostsAreGone = damage.name().equals("host-lost");
        List<String> remaining = roll.hosts().subList(hostsAreGone ? members : 0, 3);

        Command rappel = new Command(Files.createTempDirectory(roll.directory(), "advice"));
        TestPerson operator = new TestPerson(damage, victims, rappel);
        boolean quorumHasData = members == 1 || !damage.has(Damage.Trait.DESTROYS_DATA);

        int steps = new AdviceFollower(roll, rappel, operator, quorumHasData).repair(options(damage));

        assertThat(steps).as("the damage was noticed").isPositive();
        assertThat(operator.wasNeeded || !damage.has(Damage.Trait.DISPENSABLE))
                .as("later writes are given up only by a person")
                .isTrue();
        for (String host : remaining) {
            lab.exec(
                    host,
                    (damage.has(Damage.Trait.WRONG_PASSWORD) ? "export ETCDCTL_USER=root:lab-only; " : "")
                            + "serves kept; put later; lists_members %1$d; test $(ctl member list | wc -l) = %1$d"
                                    .formatted(remaining.size()));
        }
        System.out.printf(
                "%s on %d: %d steps%s%n", damage, members, steps, operator.wasNeeded ? ", with a person" : "");
    }

    @Test
    void a_renewal_replaces_a_damaged_certificate_and_names_a_missing_one() throws Exception {
        reset(TestSite.NEW);
        TestRoll roll = lab.roll();
        Path renew = Command.PLAYBOOKS.resolve("etcd-renew-certificates.yml");
        lab.exec("etcd2", FUNCTIONS + "halt; systemctl disable etcd; : > $pki/peer.pem");
        Operator.run(
                roll,
                0,
                Command.PLAYBOOKS.resolve("etcd-issue-certificates.yml"),
                "-e",
                "etcd_ca_cert=" + ca(),
                "-e",
                "etcd_ca_key=" + ca().resolveSibling("ca-key.pem"));
        lab.exec("etcd2", "rm $pki/peer.pem");
        assertThat(Operator.run(roll, REFUSED, renew)).contains("etcd2: missing on the host: /etc/etcd/pki/peer.pem");

        lab.exec("etcd2", "touch $pki/peer.pem");
        Operator.run(roll, 0, renew);

        lab.exec("etcd2", "serves kept");
        lab.exec(
                "etcd2",
                Operator.remedy(
                                        Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-health.yml")),
                                        "etcd2: its unit is disabled.*? fix: (systemctl enable \\S+)")
                                .group(1)
                        + "; systemctl is-enabled etcd");
    }

    @Test
    void a_certificate_without_the_advertised_address_is_reported_and_renewed() throws Exception {
        reset(TestSite.NEW);
        TestRoll roll = lab.roll();
        Path caKey = ca().resolveSibling("ca-key.pem");
        Path health = Command.PLAYBOOKS.resolve("etcd-health.yml");
        String certificates = "etcd_certificates=renamed";
        site.host("etcd2").put(caKey, "/srv/ca-key.pem", "0600", "root");
        lab.exec("etcd2", FUNCTIONS + "replace_extensions server subjectAltName=DNS:localhost,IP:127.0.0.1");

        assertThat(Operator.run(roll, 0, health, "-e", "etcd_endpoint=https://127.0.0.1:2379"))
                .containsPattern(
                        "etcd2: \\S+ is not valid for .* etcd-issue-certificates.yml, then etcd-renew-certificates.yml");
        Operator.run(
                roll,
                0,
                Command.PLAYBOOKS.resolve("etcd-issue-certificates.yml"),
                "-e",
                certificates,
                "-e",
                "etcd_ca_cert=" + ca(),
                "-e",
                "etcd_ca_key=" + caKey);
        Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-renew-certificates.yml"), "-e", certificates);

        assertThat(Operator.run(roll, 0, health)).doesNotContain("is not valid for");
    }

    private void reset(EtcdVersion version) throws Exception {
        if (!lab.roll().cluster().spec().version().equals(version)) {
            lab = create(version);
        }
        lab.reset();
    }

    private void inflict(Damage damage, List<String> victims) throws Exception {
        if (damage.releases().contains(ReleaseStore.LAST_34)) {
            StartLab.assume34IsAvailable();
        }
        reset(damage.has(Damage.Trait.ON_3_5) ? OLDER : TestSite.NEW);
        lab.exec("etcd3", "ctl snapshot save /srv/backup.db");
        for (String host : victims) {
            site.host(host).put(ca().resolveSibling("ca-key.pem"), "/srv/ca-key.pem", "0600", "root");
            for (EtcdVersion release : damage.releases()) {
                site.host(host).put(site.release(release).etcd(), "/srv/etcd-" + release, "0755", "root");
            }
        }
        for (String script : damage.scripts()) {
            Parallel.untilFailure(victims, host -> lab.exec(host, FUNCTIONS + script));
        }
    }

    private Path ca() {
        return lab.roll().cluster().pki().orElseThrow().ca();
    }

    /** Copies a file of etcd1's PKI to this machine. */
    private Path fetch(String file, String name) throws Exception {
        return lab.roll().written(name, lab.exec("etcd1", "cat $pki/" + file) + "\n");
    }

    private List<String> options(Damage damage) throws Exception {
        if (damage.has(Damage.Trait.EXPIRED_CLIENT)) {
            return List.of(
                    "-e",
                    "etcd_client_cert=" + fetch("own.pem", "own.pem"),
                    "-e",
                    "etcd_client_key=" + fetch("own-key.pem", "own-key.pem"));
        } else if (damage.has(Damage.Trait.LIMITED)) {
            return List.of("-l", "etcd1");
        } else if (damage.has(Damage.Trait.WRONG_PASSWORD)) {
            return List.of("-e", "etcd_auth_user=root", "-e", "etcd_auth_password=forgotten");
        }
        return damage.has(Damage.Trait.HASHES) ? List.of("-e", "etcd_compare_hashes=true") : List.of();
    }

    /** Does only what the advice asks for, and only if it names the cause. */
    private final class TestPerson implements AdviceFollower.Person {
        private final Damage damage;
        private final List<String> victims;
        private final Command rappel;
        private boolean wasNeeded;

        TestPerson(Damage damage, List<String> victims, Command rappel) {
            this.damage = damage;
            this.victims = victims;
            this.rappel = rappel;
        }

        @Override
        public void follow(String finding, String instruction) throws Exception {
            String advice = finding + " " + instruction;
            wasNeeded = true;
            assertThat(damage.need())
                    .as("no person should be needed: %s", advice)
                    .isNotEmpty();
            assertThat(advice).containsPattern(damage.need());
            if (damage.has(Damage.Trait.EXPIRED_CLIENT)) {
                var _ = fetch("server.pem", "own.pem");
                return;
            } else if (damage.has(Damage.Trait.WRONG_MEMBER_LIST)) {
                lab.exec("etcd3", Operator.remedy(instruction, "`etcd(ctl .*)`").group(1));
                return;
            }
            for (String host : victims) {
                if (finding.substring(0, finding.indexOf(':')).contains(host)) {
                    lab.exec(host, FUNCTIONS + damage.fix());
                }
            }
        }

        @Override
        public String supply(String placeholder) throws Exception {
            wasNeeded = true;
            return switch (placeholder) {
                case "CA_CERT" -> ca().toString();
                case "CA_KEY" -> ca().resolveSibling("ca-key.pem").toString();
                case "SNAPSHOT" -> AdviceFollower.copy(site.host("etcd3"), "/srv/backup.db", rappel);
                case "LOGIN_FILE" ->
                    lab.roll()
                            .written("login.yml", "{etcd_auth_user: root, etcd_auth_password: lab-only}")
                            .toString();
                default -> throw new AssertionError("unexpected " + placeholder);
            };
        }

        @Override
        public boolean confirms(String condition) {
            if (damage.has(Damage.Trait.WRONG_MEMBER_LIST)) {
                return condition.contains("wrong port");
            }
            boolean lost = damage.has(Damage.Trait.DISPENSABLE)
                    ? condition.endsWith("they do:")
                    : damage.has(Damage.Trait.PERMANENT)
                            && (condition.contains("lost for good") || condition.contains("they do not"));
            wasNeeded |= lost;
            return lost;
        }
    }
}
