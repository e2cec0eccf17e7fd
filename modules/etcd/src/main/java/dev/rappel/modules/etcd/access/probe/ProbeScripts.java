package dev.rappel.modules.etcd.access.probe;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.ShutdownState;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.systemd.ProcessFinder;
import dev.rappel.modules.systemd.ProcessSupervisors;
import dev.rappel.modules.systemd.UnreadUnitFiles;

/** Assembles the probes, and the shell functions that steps share with them. */
public final class ProbeScripts {
    private static final String SEARCH = library("facts.sh") + library("processes.sh");

    /** The functions of {@code pods.sh}. */
    public static final String MANIFEST_FUNCTIONS = library("pods.sh");

    /** The functions of {@code processes.sh} and {@code pods.sh}, which find a member's process and manifest. */
    public static final String FUNCTIONS = ProcessSupervisors.SCRIPT + SEARCH + MANIFEST_FUNCTIONS;

    /** The functions of {@code pod-images.sh}. They need {@link #FUNCTIONS}. */
    public static final String POD_IMAGE_FUNCTIONS = library("pod-images.sh");

    /** The functions of {@code containers.sh}. Those that search need {@link #FUNCTIONS}. */
    public static final String CONTAINER_FUNCTIONS = library("containers.sh");

    private static final String SERVER_SCAN =
            ShutdownState.FUNCTION + ProcessFinder.WITH_MANIFESTS + SEARCH + library("servers.sh") + "scan_processes\n";

    /** Lists the host's servers and their supervisors, without privileges. See {@code report_servers}. */
    public static final String SERVERS = probe("Lists the etcd members", SERVER_SCAN + "report_servers \"$@\"\n");

    /** Like {@link #SERVERS}, but starts no process on a host without a trace of etcd. */
    public static final String SERVERS_IF_ANY = probe(
            "Lists the etcd members, if the host may have one, running or not",
            SERVER_SCAN + "if may_have_member \"$1\"; then report_servers \"$@\"; fi\n");

    /** Describes the process of one member. See {@code process.sh}. */
    public static final String PROCESS =
            probe("Reads the options of the running member", FUNCTIONS + library("process.sh"));

    /** Also describes its files, binaries or images, and data. See {@code member.sh}. */
    public static final String MEMBER =
            probe("Discovers the member", FUNCTIONS + UnreadUnitFiles.SCRIPT + library("member.sh"));

    /** Prints the last lines that the etcd of unit {@code $1} has logged, wherever it logs. */
    public static final String UNIT_LOG = library("unit-log.sh");

    private ProbeScripts() {}

    private static String probe(String title, String text) {
        return SafetyQuery.withFunctions("# " + title + "\n") + text;
    }

    private static String library(String file) {
        return ShellResource.compact(ProbeScripts.class, file);
    }
}
