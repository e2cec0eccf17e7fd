package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.change.TestMember;
import java.util.List;
import java.util.stream.Stream;

/** What discovery reports of members in containers, with files in the form of the tools that deploy them. */
final class ContainerStyles {
    static final String UNIT = "/etc/systemd/system/etcd.service";
    static final String SCRIPT = "/usr/local/bin/etcd";
    static final String QUADLET = "/etc/containers/systemd/etcd.container";
    static final String IMAGE = "quay.io/coreos/etcd:v3.7.1";
    static final String DATA_MOUNT = "container mount bind||/data|/var/lib/etcd";

    /** A member of 3.7.1 that runs with its data in {@code /data}. A later line of a test overrides one of these. */
    private static final List<String> RUNNING = List.of(
            "property ActiveState=active",
            "property SubState=running",
            "clock 100",
            "pid 7",
            "cwd /",
            "exe /usr/local/bin/etcd",
            "exe_version 3.7.1",
            "cmdline etcd",
            "open_data /data",
            "open_wal /data/member/wal",
            "container engine docker",
            "container name /etcd",
            "container image " + IMAGE,
            "container image_id sha256:aa",
            "image sha256:aa " + IMAGE + " -");

    private ContainerStyles() {}

    static Member running(String... lines) {
        return TestMember.of(Stream.concat(RUNNING.stream(), Stream.of(lines)).toArray(String[]::new));
    }

    /** Returns a unit with these options of {@code docker run}, and these flags of etcd. */
    static String unit(String options, String flags) {
        return TestMember.unit(
                "[Service]\nExecStart=/usr/bin/docker run --rm %s %s etcd %s\n".formatted(options, IMAGE, flags));
    }

    static Member script(String text, String... more) {
        return running(Stream.concat(
                        Stream.of(
                                TestMember.unit("[Service]\nExecStart=" + SCRIPT + "\n"),
                                TestMember.text("script", SCRIPT, text),
                                DATA_MOUNT),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    static Member handWritten() {
        return running(DATA_MOUNT, TestMember.unit("""
            [Service]
            # was quay.io/coreos/etcd:v3.7.1 from the start
            ExecStartPre=-/usr/bin/docker pull quay.io/coreos/etcd:v3.7.1
            ExecStart=/usr/bin/docker run --rm -it --name %n \\
              --mount type=bind,src=/var/lib/etcd,dst=/data \\
              -e ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true \\
              quay.io/coreos/etcd:v3.7.1 /usr/local/bin/etcd \\
              --data-dir /data --feature-gates=FastLeaseKeepAlive=true
            """));
    }

    static Member kubespray() {
        return script("""
            #!/bin/bash
            /usr/bin/docker run \\
              --restart=on-failure:5 \\
              --env-file=/etc/etcd.env \\
              --net=host \\
              -v /var/lib/etcd:/data:rw \\
              --name=etcd1 \\
              quay.io/coreos/etcd:v3.7.1 \\
              /usr/local/bin/etcd \\
              "$@"
            """, TestMember.text("environment", "/etc/etcd.env", """
            # Environment file for etcd v3.7.1
            ETCD_DATA_DIR=/data
            ETCD_FEATURE_GATES=FastLeaseKeepAlive=true
            """));
    }

    static Member flatcar() {
        return running(
                DATA_MOUNT,
                "property Id=etcd-member.service",
                TestMember.text("unit", "/usr/lib/systemd/system/etcd-member.service", """
                    [Service]
                    Environment="ETCD_IMAGE_URL=quay.io/coreos/etcd"
                    Environment="ETCD_IMAGE_TAG=v3.7.1"
                    Environment="ETCD_NAME=%m"
                    Environment="ETCD_DATA_DIR=/var/lib/etcd"
                    ExecStart=/usr/lib/flatcar/etcd-wrapper $ETCD_OPTS
                    """),
                TestMember.text("unit", "/etc/systemd/system/etcd-member.service.d/20-site.conf", """
                    [Service]
                    Environment="ETCD_OPTS=--name one --feature-gates=FastLeaseKeepAlive=true"
                    """),
                TestMember.text("script", "/usr/lib/flatcar/etcd-wrapper", """
                    #!/bin/bash
                    # It can't have the name twice.
                    for flag in "${@}"; do
                        if [[ $flag =~ ^--name ]]; then unset ETCD_NAME; fi
                    done
                    on_host="${ETCD_DATA_DIR}"
                    ETCD_DATA_DIR="/data"
                    /usr/bin/docker rm -f etcd-member 2>&1 || true
                    /usr/libexec/sdnotify-proxy /run/notify /usr/bin/docker run --name etcd-member -u $(id -u etcd):$(id -g etcd) \\
                      -v ${on_host}:/data:rw -v ${ETCD_SSL_DIR}:/etc/ssl/certs:ro --env-file <(env; echo PATH=/bin) \\
                      --entrypoint /usr/local/bin/etcd ${ETCD_IMAGE:-${ETCD_IMAGE_URL}:${ETCD_IMAGE_TAG}} "$@"
                    """));
    }

    static Member quadlet() {
        return running(
                "container mount volume|kv|/data|/var/lib/containers/storage/volumes/kv/_data",
                TestMember.text("unit", QUADLET, """
                    [Container]
                    Image=quay.io/coreos/etcd:v3.7.1
                    Volume=etcd.volume:/data:Z
                    Environment=ETCD_DATA_DIR=/data
                    Exec=/usr/local/bin/etcd --feature-gates FastLeaseKeepAlive=true
                    """),
                TestMember.text("container_input", "/etc/containers/systemd/etcd.volume", "[Volume]\nVolumeName=kv\n"));
    }

    /** A script that takes its version from a file that it sources, and mounts a configuration file. */
    static Member sourcing() {
        return script(
                """
                #!/bin/sh
                [ -f /etc/default/etcd ] && . /etc/default/etcd
                DATA=${DATA:-/var/lib/etcd}
                exec podman run -v "$DATA":/data -v /etc/etcd:/conf "quay.io/coreos/etcd:v$VERSION" etcd --config-file=/conf/etcd.yml > /dev/null
                """,
                TestMember.text("script", "/etc/default/etcd", "VERSION='3.7.1'\n"),
                "link /etc/etcd/etcd.yml|/conf/etcd.yml",
                TestMember.text(
                        "config", "/etc/etcd/etcd.yml", "data-dir: /data\nfeature-gates: FastLeaseKeepAlive=true\n"));
    }
}
