package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the downgrade guide's playbook for etcd from a package, with apt. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class PackagedDowngradeIT {
    private static final Pattern PLAYBOOK = Pattern.compile("(?ms)^# package\\.yml$.*?(?=^```)");

    /** Installs the running binary as version $1 of a package, and offers /tmp/old.tar.gz as $2. $3: with the unit. */
    private static final String PACKAGES = """
                set -e
        rm -rf /srv/repo /srv/deb

        mkdir -p /srv/repo /srv/deb/DEBIAN /srv/deb/usr/local/bin /srv/deb/usr/lib/systemd/system && cd /srv/repo
        if $3; then
          mv "$(systemctl show --value -p FragmentPath etcd)" /srv/deb/usr/lib/systemd/system/
          printf '#!/bin/sh\\nsystemctl daemon-reload\\n[ -z "$2" ] || systemctl restart etcd\\n' > /srv/deb/DEBIAN/postinst
          chmod 755 /srv/deb/DEBIAN/postinst
        fi
        build() {
          printf 'Package: etcd\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab\\nDescription: test\\n' "$1" > /srv/deb/DEBIAN/control
          dpkg-deb -Znone --root-owner-group -b /srv/deb "$1.deb"
          dpkg-deb -f "$1.deb" >> Packages
          printf 'Filename: ./%s.deb\\nSize: %s\\nSHA256: %s\\n\\n' "$1" "$(stat -c %s "$1.deb")" \
            "$(sha256sum < "$1.deb" | cut -c 1-64)" >> Packages
        }
        cp -p /usr/local/bin/etcd /srv/deb/usr/local/bin/
        build "$1" && dpkg -i "$1.deb"
        tar -xzf /tmp/old.tar.gz -C /srv/deb/usr/local/bin --strip-components 1 --wildcards '*/etcd'
        build "$2"
        rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
        echo 'deb [trusted=yes] file:/srv/repo ./' > /etc/apt/sources.list.d/lab.list
        systemctl reenable etcd && systemctl restart etcd
        """;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_older_package_is_installed_on_one_member_at_a_time(boolean ownsUnit, TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, OLD));
        for (String host : roll.hosts()) {
            roll.host(host).put(site.release(NEW).archive(), "/tmp/old.tar.gz", "0644", "root:root");
            LocalCommand.Result built = roll.host(host).exec(PACKAGES, OLD.toString(), NEW.toString(), "" + ownsUnit);
            assertThat(built.ok()).as(built.err()).isTrue();
        }
        roll.assertAllOn(OLD.toString());
        roll.lead("etcd2");
        String guide = Files.readString(Command.PLAYBOOKS.resolveSibling("docs/guides/downgrade.md"));
        Path playbook = roll.written(
                "package.yml",
                PLAYBOOK.matcher(guide).results().findFirst().orElseThrow().group());

        LocalCommand.Result run;
        try (LoadClient clients = LoadClient.start(roll.load("roll/").perSecond(100))) {
            run = roll.rappel("run", playbook, "-y");
            assertThat(clients.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).containsPattern("Plan: .*3 (possible )?restarts");
        roll.assertAllOn(NEW.toString());
        assertThat(roll.rolled(2)).containsExactly("etcd1", "etcd3", "etcd2");
        assertThat(roll.rappel("plan", playbook, "--detailed-exitcode").status())
                .isZero();
    }
}
