package dev.rappel.ansible.modules.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetupModuleTest {
    /** Builds the section of files from pairs of a path and its content. */
    private static String files(String... pathsAndContents) {
        StringBuilder section = new StringBuilder("\u001efiles\n");
        for (int i = 0; i < pathsAndContents.length; i += 2) {
            String path = pathsAndContents[i];
            pathsAndContents[i + 1].lines().forEach(line -> section.append(path + ":" + line + "\n"));
        }
        return section.toString();
    }

    private static String fact(Value.MapValue result, String name) {
        Value.MapValue facts = (Value.MapValue) ResultBuilder.field(result, "ansible_facts", ModuleCall.nothing());
        return JsonValues.write(ResultBuilder.field(facts, "ansible_" + name, new Value.Nothing()))
                .replace("\"", "");
    }

    private static String facts(String report, String... names) {
        Value.MapValue result = SetupModule.read(new HostReport(report));
        return Stream.of(names).map(name -> fact(result, name)).collect(Collectors.joining("|"));
    }

    private static String distribution(String osRelease, String path, String content) {
        return facts(
                files("/etc/os-release", osRelease.replace(';', '\n'), path, content),
                "distribution",
                "os_family",
                "distribution_version",
                "distribution_major_version",
                "distribution_release");
    }

    @Test
    void reports_the_cpe_name_of_any_distribution() {
        assertThat(facts(files("/etc/os-release", "ID=other\nCPE_NAME=\"cpe:/o:other:9\""), "distribution_cpe_name"))
                .isEqualTo("cpe:/o:other:9");
        assertThat(facts(files("/etc/os-release", "ID=debian"), "distribution_cpe_name"))
                .isEqualTo("null");
    }

    @Test
    void reports_whether_python_has_tls() {
        String report = "\u001epython\n3 11 2 final 0 cpython %s /usr/bin/python3\n";

        assertThat(facts(report.formatted("True"), "python")).contains("has_sslcontext:true");
        assertThat(facts(report.formatted("False"), "python")).contains("has_sslcontext:false");
    }

    @Test
    void names_distributions_as_ansible_does() {
        String debian = "/etc/debian_version";
        String redhat = "/etc/redhat-release";
        assertThat(distribution("ID=debian;VERSION_ID=\"12\";VERSION_CODENAME=bookworm", debian, "12.11"))
                .isEqualTo("Debian|Debian|12.11|12|bookworm");
        assertThat(distribution("ID=ubuntu;VERSION_ID=\"24.04\";VERSION_CODENAME=noble", debian, "trixie/sid"))
                .isEqualTo("Ubuntu|Debian|24.04|24|noble");
        assertThat(distribution("ID=\"rocky\";VERSION_ID=\"9.4\";VERSION=\"9.4 (Blue Onyx)\"", redhat, ""))
                .isEqualTo("Rocky|RedHat|9.4|9|Blue Onyx");
        assertThat(distribution("ID=centos;VERSION_ID=7", redhat, "CentOS Linux release 7.9.2009 (Core)"))
                .isEqualTo("CentOS|RedHat|7.9|7|Core");
        assertThat(distribution("ID=centos;VERSION_ID=9", redhat, "CentOS Stream release 9"))
                .isEqualTo("CentOS|RedHat|9|9|Stream");
        assertThat(distribution("ID=sles;NAME=\"SLES\";VERSION_ID=\"15.5\"", redhat, ""))
                .isEqualTo("SLES|Suse|15.5|15|5");
        assertThat(distribution("ID=arch", redhat, "")).isEqualTo("Archlinux|Archlinux|NA|NA|NA");
        assertThat(distribution("ID=alpine;VERSION_ID=3.20.3", "/etc/alpine-release", "3.20.3"))
                .isEqualTo("Alpine|Alpine|3.20.3|3|NA");
    }

    @Test
    void does_not_guess_an_unknown_distribution() {
        Value.MapValue result = SetupModule.read(new HostReport(files("/etc/os-release", "ID=other\nID_LIKE=debian")));
        assertThat(fact(result, "os_family")).isEqualTo("null");
        assertThat(String.valueOf(result.fields().get("unsupported_facts"))).contains("os_family");
    }

    @Test
    void prefers_a_name_with_a_domain() {
        String node = files("/proc/sys/kernel/hostname", "db1");
        assertThat(facts(node + "\u001enames\n10.0.0.1  db1 db1.example.org\n", "hostname", "fqdn", "domain"))
                .isEqualTo("db1|db1.example.org|example.org");
        assertThat(facts(node, "fqdn", "domain")).isEqualTo("db1|");
    }

    @Test
    void counts_sockets_cores_and_threads() {
        String cpuinfo = IntStream.range(0, 8)
                .mapToObj(i -> "processor\t: " + i + "\nphysical id\t: " + i / 4 + "\nsiblings\t: 4\ncpu cores\t: 2\n")
                .collect(Collectors.joining());
        String[] names = {"processor_count", "processor_cores", "processor_threads_per_core", "processor_vcpus"};
        assertThat(facts(files("/proc/cpuinfo", cpuinfo), names)).isEqualTo("2|2|2|8");
        assertThat(facts(files("/proc/cpuinfo", "processor\t: 0\nprocessor\t: 1"), names))
                .isEqualTo("2|1|1|2");
    }

    @Test
    void finds_the_default_address_among_secondaries_and_aliases() {
        String report = files("/sys/class/net/eth0/mtu", "1500", "/sys/class/net/eth0/type", "1")
                + "\u001eroute4\n8.8.8.8 via 10.0.0.1 dev eth0 src 10.0.1.5 uid 0\n\u001eaddresses\n"
                + "2: eth0    inet 10.0.1.5/23 brd 10.0.1.255 scope global eth0\\       valid_lft forever\n"
                + "2: eth0    inet 10.0.1.6/23 scope global secondary eth0:1\\       valid_lft forever\n";
        assertThat(facts(report, "default_ipv4"))
                .contains(
                        "address:10.0.1.5",
                        "gateway:10.0.0.1",
                        "netmask:255.255.254.0",
                        "network:10.0.0.0",
                        "mtu:1500");
        assertThat(facts(report, "interfaces", "all_ipv4_addresses", "default_ipv6"))
                .isEqualTo("[eth0,eth0_1]|[10.0.1.5,10.0.1.6]|{}");
        assertThat(facts(report, "eth0")).contains("ipv4:{address:10.0.1.5", "ipv4_secondaries:[{address:10.0.1.6");
    }

    @Test
    void keeps_the_environment_stable_and_its_credentials_secret() {
        String report = "\u001eenv\nHOME=/root\u001fSSH_CLIENT=10.0.0.9 4711 22\u001fAPI_TOKEN=hunter2\u001f";
        assertThat(facts(report, "env")).isEqualTo("{API_TOKEN:hunter2,HOME:/root}");
        assertThat(SetupModule.read(new HostReport(report)).toString()).doesNotContain("hunter2");
    }

    @Test
    void formats_the_time_in_the_zone_of_the_host() {
        assertThat(facts("\u001edate\n1798306464 721569000 +0900 JST\n", "date_time"))
                .contains(
                        "date:2026-12-27",
                        "weekday_number:0",
                        "weeknumber:51",
                        "iso8601_micro:2026-12-26T17:34:24.721569Z");
    }

    @Test
    @Tag("shell")
    void reads_this_machine_and_its_local_facts(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("a.fact"), "[main]\nName = x\n  y\n");
        Files.writeString(directory.resolve("b.fact"), "#!/bin/sh\nprintf '{\"n\": 1}'\n");
        Files.setPosixFilePermissions(directory.resolve("b.fact"), PosixFilePermissions.fromString("rwx------"));
        Value.MapValue result = Rounds.observe(
                new LocalHost(),
                new SetupModule(),
                ModuleCall.of(Arguments.of(SetupArguments.class, "{fact_path: '" + directory + "'}")));
        assertThat(fact(result, "local")).isEqualTo("{a:{main:{name:x\\ny}},b:{n:1}}");
        assertThat(fact(result, "kernel")).isEqualTo(System.getProperty("os.version"));
        assertThat(fact(result, "user_id")).isEqualTo(System.getProperty("user.name"));
    }
}
