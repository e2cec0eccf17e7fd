package dev.rappel.modules.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelReleaseTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        6.1.0-9-amd64,                    6.1.0-27-amd64
        6.1.0-0.deb11.21-cloud-amd64,     6.1.0-27-cloud-amd64
        6.1.0-27-amd64,                   6.12.74+deb13+1-amd64
        6.12.74+deb13-amd64,              6.12.74+deb13+1-amd64
        6.12.74+deb13+1-amd64,            6.12.85+deb13-amd64
        6.8.0-99-generic,                 6.8.0-100-generic
        5.14.21-150500.55.65-default,     6.4.0-150600.21-default
        6.4.0-150600.21-64kb,             6.4.0-150600.23.7-64kb
        4.18.0-553.el8_10.x86_64,         4.18.0-553.16.1.el8_10.x86_64
        5.14.0-362.8.1.el9_3.x86_64,      5.14.0-362.8.1.el9_3.0.1.x86_64
        5.14.0-70.el9.aarch64+64k,        5.14.0-427.13.1.el9_4.aarch64+64k
        4.18.0-513.rt7.307.el8_9.x86_64,  4.18.0-553.5.1.rt7.346.el8_10.x86_64
        5.15.0-200.131.27.el9uek.x86_64,  5.15.0-300.163.18.el9uek.x86_64
        6.10.6-200.fc40.x86_64,           6.11.4-301.fc41.x86_64
        """)
    void only_the_older_kernel_is_replaced(String older, String newer) {
        assertThat(KernelRelease.parse(older).replacement(List.of(older, newer)))
                .contains(newer);
        assertThat(KernelRelease.parse(newer).replacement(List.of(older, newer)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        6.1.0-9-amd64,                6.1.0-27-cloud-amd64
        6.12.73+deb13-amd64,          6.12.74+deb13+1-rt-amd64
        6.8.0-45-generic,             6.8.0-50-generic-64k
        6.6.51+rpt-rpi-v7,            6.6.62+rpt-rpi-v8
        5.14.0-70.el9.x86_64,         5.14.0-427.el9.x86_64+debug
        5.14.0-70.el9.x86_64,         5.15.0-300.163.18.el9uek.x86_64
        4.18.0-513.el8_9.x86_64,      4.18.0-553.rt7.342.el8_10.x86_64
        5.14.0-70.el9.x86_64,         0-rescue-9f3c1e
        """)
    void another_flavor_is_ignored(String running, String other) {
        assertThat(KernelRelease.parse(running).replacement(List.of(running, other)))
                .isEmpty();
    }
}
