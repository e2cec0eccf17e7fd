package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;

/** The specs of the etcd modules that act on one host. */
public final class MemberModuleSpecs {
    private MemberModuleSpecs() {}

    public static final ModuleSpec<ConfigTranslationArguments> CONFIG =
            ModuleSpec.of(
                            "etcd.config",
                            ConfigTranslationArguments.class,
                            """
                            Translates the member's configuration for another minor version: unit, drop-ins, \
                            EnvironmentFile and configuration file. Renames options, removes those that the \
                            target version does not support, and sets changed defaults explicitly. Refuses \
                            if dropping an option would be harmful. If the new binary is staged on the host, \
                            it validates the result.\
                            """,
                            """
                            - name: Translate the configuration for 3.6
                              etcd.config:
                                from: 3.7
                                to: 3.6.14
                            """)
                    .results(
                            new DeclaredOutput(
                                    "config_file",
                                    ValueType.Simple.TEXT,
                                    "The member's configuration file; empty if it uses none."));

    public static final ModuleSpec<BinaryArguments> BINARY =
            ModuleSpec.of(
                            "etcd.binary",
                            BinaryArguments.class,
                            """
                            Stages or installs etcd, etcdctl and etcdutl from a release. The binaries are \
                            uploaded, verified by checksum and test-run on the host before anything is \
                            replaced. Each is replaced by an atomic rename, and the old one is kept next to \
                            it, such as `etcd.3.7.1`. A missing etcdutl is installed next to etcd, except in \
                            a downgrade. The member keeps running the old binary until `etcd.start`.\
                            """,
                            """
                            - name: etcd 3.6.14 is installed
                              etcd.binary:
                                version: 3.6.14
                                archive: etcd-v3.6.14-linux-amd64.tar.gz
                            """)
                    .results(
                            new DeclaredOutput(
                                    "path", ValueType.Simple.TEXT, "The path of the etcd binary."),
                            new DeclaredOutput(
                                    "installed", ValueType.Simple.TEXT, "The installed version."),
                            new DeclaredOutput(
                                    "shared",
                                    new ValueType.Items(ValueType.Simple.TEXT),
                                    "Other units that run the same binary."));

    public static final ModuleSpec<MemberRestartArguments> START =
            ModuleSpec.of(
                            "etcd.start",
                            MemberRestartArguments.class,
                            """
                            Ensures that the member is serving with the binary and configuration on disk. \
                            Restarts it only if either has changed, and starts it if it is stopped. Right \
                            before the stop, the guard checks that the cluster keeps its quorum and \
                            transfers leadership. If the new process does not serve, the reason is read from \
                            its journal. Services that require the member are stopped with it and started \
                            again before the task ends.\
                            """,
                            """
                            - name: Restart the member if it has changed
                              etcd.start:
                                deadline: 5m
                            """)
                    .results(
                            new DeclaredOutput(
                                    "version", ValueType.Simple.TEXT, "The running version."),
                            new DeclaredOutput(
                                    "fresh",
                                    ValueType.Simple.BOOL,
                                    "Whether the member is running with the binary and configuration that are on disk."),
                            new DeclaredOutput(
                                    "hindrance",
                                    ValueType.Simple.TEXT,
                                    "Why the member must not be restarted with the files on disk; empty if a restart is safe or not needed."),
                            new DeclaredOutput(
                                    "pid", ValueType.Simple.WHOLE, "The member's process ID."));
}
