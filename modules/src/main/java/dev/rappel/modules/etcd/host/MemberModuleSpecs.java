package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;

/** The declarations of the modules for etcd on one host. */
public final class MemberModuleSpecs {
    private MemberModuleSpecs() {}

    public static final ModuleSpec<ConfigTranslationArguments> CONFIG =
            ModuleSpec.of(
                            "etcd.config",
                            ConfigTranslationArguments.class,
                            """
                            The member's configuration is fit for another minor version: unit, drop-ins, \
                            EnvironmentFile and configuration file, whichever there are. Options that the other \
                            version names differently are renamed, options that it does not know are left out, \
                            defaults that differ are said; what would be lost with harm is refused. The new \
                            program itself proves the options where it lies ready on the host.\
                            """,
                            """
                            - name: The configuration is one for 3.6
                              etcd.config:
                                from: 3.7
                                to: 3.6.14
                            """)
                    .results(
                            new DeclaredOutput(
                                    "config_file",
                                    ValueType.Simple.TEXT,
                                    "The configuration file that the member is given; empty for"
                                            + " none."));

    public static final ModuleSpec<BinaryArguments> BINARY =
            ModuleSpec.of(
                            "etcd.binary",
                            BinaryArguments.class,
                            """
                            etcd, etcdctl and etcdutl of this release lie ready on the host, or are the installed \
                            ones. They are sent by content and proven to run on the host before anything is \
                            replaced; they are replaced by an atomic rename and the old ones stay beside them, as \
                            `etcd.3.7.1`. A missing etcdutl is installed beside etcd, except by a downgrade. \
                            The running member goes on with the old program until `etcd.start`.\
                            """,
                            """
                            - name: etcd 3.6.14 is installed
                              etcd.binary:
                                version: 3.6.14
                                archive: etcd-v3.6.14-linux-amd64.tar.gz
                            """)
                    .results(
                            new DeclaredOutput(
                                    "path", ValueType.Simple.TEXT, "Where etcd is installed."),
                            new DeclaredOutput(
                                    "installed",
                                    ValueType.Simple.TEXT,
                                    "The version installed there."),
                            new DeclaredOutput(
                                    "shared",
                                    new ValueType.Items(ValueType.Simple.TEXT),
                                    "Other units that run the same program."));

    public static final ModuleSpec<MemberRestartArguments> START =
            ModuleSpec.of(
                            "etcd.start",
                            MemberRestartArguments.class,
                            """
                            The member runs the program and the configuration that are on the disk, and serves. It \
                            is restarted exactly when its process differs from the disk, or started when it does \
                            not run. Right before it is stopped the cluster is asked whether it can spare the \
                            member; one that leads hands leadership over first. When the new process does not \
                            serve, the reason is read from its journal. Services of the host that require the \
                            member are stopped with it, and run again before the task is done.\
                            """,
                            """
                            - name: The member runs what is installed
                              etcd.start:
                                deadline: 5m
                            """)
                    .results(
                            new DeclaredOutput(
                                    "version", ValueType.Simple.TEXT, "The version that runs."),
                            new DeclaredOutput(
                                    "fresh",
                                    ValueType.Simple.BOOL,
                                    "Whether the process is well and what is on the disk."),
                            new DeclaredOutput(
                                    "hindrance",
                                    ValueType.Simple.TEXT,
                                    "Why it must not be restarted with what is on the disk; empty"
                                            + " where it may, or needs no restart."),
                            new DeclaredOutput(
                                    "pid", ValueType.Simple.WHOLE, "The member's process."));
}
