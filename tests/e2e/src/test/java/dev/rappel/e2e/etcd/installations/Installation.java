package dev.rappel.e2e.etcd.installations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.ExitCodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A generated installation on a lab's host, with an operator who follows the remedies of a blocked plan. */
final class Installation {
    static final String SCRIPT = ShellResource.text(Installation.class, "installation.sh");

    private static final int MAX_REMEDIES = 4;
    private static final Pattern INVENTORY_LINE = Pattern.compile("(?m)^\\S+: \\{ansible_host: .*, etcd_unit: .*}$");

    private final TestRoll roll;
    private final Traits traits;
    private final List<GeneratedMember> members;
    private final List<String> variables = new ArrayList<>();
    private Path inventory;

    private Installation(TestRoll roll, Traits traits, boolean old) {
        this.roll = roll;
        this.traits = traits;
        members = IntStream.rangeClosed(1, traits.has(Trait.NEIGHBOUR, "members") ? 3 : 1)
                .mapToObj(number -> new GeneratedMember(traits, number, old))
                .toList();
        inventory = roll.inventory();
    }

    /** Replaces whatever the site's first host has, and waits until the members serve. */
    static Installation create(TestSite site, Traits traits, EtcdVersion version) throws Exception {
        remove(site);
        TestRoll roll = site.cluster(ClusterSpec.of(1, version).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Installation installation = new Installation(roll, traits, version.equals(Playbook34.OLD));
        installation.install();
        return installation;
    }

    /** Creates an installation, and fails unless {@code etcd-health} accepts it. */
    static Installation healthy(TestSite site, Traits traits, EtcdVersion version) throws Exception {
        Installation installation = create(site, traits, version);
        assertThat(installation.run("etcd-health"))
                .as(traits.toString())
                .doesNotContain("do not restart", "differently from systemd");
        return installation;
    }

    static void remove(TestSite site) throws Exception {
        LocalCommand.Result removed = site.host("etcd1").exec(SCRIPT + "remove_all");
        assertThat(removed.ok()).as(removed.err()).isTrue();
    }

    private void install() throws Exception {
        List<String> script = new ArrayList<>(List.of("begin", "add_default_unit " + traits.get(Trait.UNIT)));
        for (GeneratedMember member : members) {
            script.add(member.preparation());
            script.addAll(writes(member.files()));
        }
        script.add("systemctl daemon-reload");
        script.add("systemctl enable -q --now "
                + members.stream().map(GeneratedMember::unit).collect(Collectors.joining(" ")));
        members.forEach(member -> script.add("await_serving " + member.clientUrl()));
        script.add(neighbour(traits, first()));
        members.forEach(member -> script.addAll(writes(member.slowStart())));
        script.add("systemctl daemon-reload");
        shell(String.join("\n", script));
    }

    static String neighbour(Traits traits, GeneratedMember member) {
        String binaries = traits.has(Trait.BINARIES, "shared") ? member.binaries() : "/srv/gen/neighbour";
        return "add_neighbour %s %s %s".formatted(traits.get(Trait.NEIGHBOUR), binaries, member.clientUrl());
    }

    private static List<String> writes(Map<String, String> files) {
        return files.entrySet().stream()
                .map(file -> "put_file %s %s"
                        .formatted(
                                file.getKey(),
                                Base64.getEncoder()
                                        .encodeToString(file.getValue().getBytes(StandardCharsets.UTF_8))))
                .toList();
    }

    GeneratedMember first() {
        return members.getFirst();
    }

    TestRoll roll() {
        return roll;
    }

    String shell(String script) throws Exception {
        return Operator.exec(roll, "etcd1", SCRIPT + script);
    }

    LocalCommand.Result rappel(String playbook, String... arguments) throws Exception {
        return new Command(roll.directory()).run(commandLine(playbook, arguments));
    }

    void killAt(String event, String playbook, String... arguments) throws Exception {
        new Command(roll.directory()).killAt(event, commandLine(playbook, arguments));
    }

    private List<String> commandLine(String playbook, String... arguments) {
        List<String> all = new ArrayList<>(List.of("run", "-y", playbook, "-i", inventory.toString()));
        variables.forEach(variable -> Collections.addAll(all, "-e", variable));
        Collections.addAll(all, arguments);
        return all;
    }

    /** Runs a playbook to its end. A refusal must come before any change, and its remedy must lead there. */
    String run(String playbook, String... arguments) throws Exception {
        return run(0, playbook, arguments);
    }

    String run(int status, String playbook, String... arguments) throws Exception {
        for (int remedies = 0; ; remedies++) {
            String before = processes();
            LocalCommand.Result result = rappel(playbook, arguments);
            String output = result.out() + result.err();
            if (result.status() == status) {
                return output;
            }
            String context = playbook + " with " + traits + ":\n" + output;
            assertThat(result.status()).as(context).isEqualTo(ExitCodes.REFUSED);
            assertThat(processes()).as(context).isEqualTo(before);
            assertThat(output)
                    .as(context)
                    .doesNotContain(" 0 blocked", "STOPPED", "move it back", "etcd_lost_hosts", "--no-block");
            assertThat(remedies < MAX_REMEDIES && follow(output))
                    .as("no remedy helps for " + context)
                    .isTrue();
        }
    }

    private String processes() throws Exception {
        return shell("pgrep -x etcd || :");
    }

    private boolean follow(String output) throws Exception {
        String text = output.replaceAll("\\s+", " ");
        List<MatchResult> lines = INVENTORY_LINE.matcher(output).results().toList();
        Matcher hold = Pattern.compile("apt-mark hold [\\w-]+").matcher(text);
        if (!lines.isEmpty()) {
            String original = Files.readString(inventory);
            String own = original.substring(original.indexOf("      ansible_host"), original.indexOf("  vars:"));
            inventory = roll.written(
                    "members.yml",
                    "etcd:\n  hosts:\n"
                            + lines.stream()
                                    .map(line -> "    " + line.group() + "\n")
                                    .collect(Collectors.joining())
                            + original.substring(original.indexOf("  vars:"))
                            + own.replaceAll("(?m)^ {6}ansible_host.*\n|^ {2}", ""));
        } else if (hold.find()) {
            shell(hold.group());
        } else if (text.contains("--accept etcd-shared-binary") && !traits.has(Trait.NEIGHBOUR, "members")) {
            variables.add("etcd_allow_shared=true");
        } else if (text.contains("a unix:// URL must have the form")) {
            shell(
                    "grep -rlZ '%1$s' /etc/systemd/system /srv/gen/m?/etcd.* /srv/gen/m?/*.sh | xargs -0 sed -i 's#%1$s.##'"
                            .formatted(GeneratedMember.SOCKET));
            run("etcd-rolling-restart");
        } else if (text.matches(".*(data-dir and any wal-dir as literal values|set data-dir to an absolute path).*")
                && traits.has(Trait.DATA, "default")) {
            for (GeneratedMember member : members) {
                shell(String.join("\n", writes(member.withDataOption().files())) + "\nsystemctl daemon-reload");
            }
        } else {
            return text.contains("etcd_unit") && text.contains(first().unit()) && nameUnit();
        }
        return true;
    }

    /** Asserts that every member serves its data with this version, and that no binary is missing. */
    void assertServes(EtcdVersion version) throws Exception {
        for (GeneratedMember member : members) {
            assertServes(member, version);
        }
        if (!Set.of("none", "members").contains(traits.get(Trait.NEIGHBOUR))) {
            assertThat(shell("systemctl is-active etcd-neighbour")).isEqualTo("active");
        }
    }

    void assertServes(GeneratedMember member, EtcdVersion version) throws Exception {
        assertThat(shell("""
                systemctl is-active %1$s
                ask %2$s get kept --print-value-only
                status_field %2$s version
                for binary in etcd etcdctl etcdutl; do test -x %3$s/$binary; done
                %3$s/etcd --version | head -n 1""".formatted(member.unit(), member.clientUrl(), member.binaries())))
                .as(traits.toString())
                .isEqualTo("active\nyes\n%1$s\netcd Version: %1$s".formatted(version));
    }

    void stopMembers() throws Exception {
        shell("systemctl stop " + members.stream().map(GeneratedMember::unit).collect(Collectors.joining(" ")));
    }

    /** Names the member's unit, as an operator must where none is inferred. Returns false if it has a name already. */
    boolean nameUnit() {
        String variable = "etcd_unit=" + first().unit();
        return inventory.equals(roll.inventory()) && !variables.contains(variable) && variables.add(variable);
    }
}
