package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the files that a member opens at startup. Broken ones go unnoticed while it runs, because it keeps what it has
 * loaded.
 */
final class FilesRule implements StartRule {
    private static final String SUBJECT = "the permissions of the member's files";
    private static final Pattern ACCOUNT = Pattern.compile("(?m)^(User|Group|SupplementaryGroups)=");
    private static final Pattern USE = Pattern.compile("(written|run|started) (.*)");
    private static final String DENIED =
            MemberScripts.DIRECTORY_FUNCTIONS + ScriptFactory.text(FilesRule.class, "denied.sh");

    @Override
    public List<String> files(MemberStart start) {
        return TlsFiles.paths(start);
    }

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        // A prefix of the command may make it run as root.
        Optional<String> binary = start.unit().list("Service", "ExecStart").stream()
                .findFirst()
                .filter(path -> path.startsWith("/")
                        && !start.isUnchanged()
                        && !start.has(MemberStart.Trait.NEW_BINARY)
                        && start.version().isPresent());
        // etcd starts without access to its spare WAL file, and exits when the current one is full.
        Stream<String> spares = keptData(start).flatMap(_ -> start.directories()).stream()
                .flatMap(next -> Stream.of(next.wal() + "/0.tmp", next.wal() + "/1.tmp"));
        return Stream.of(
                        ofOpenedFiles(start).stream(),
                        denied(start, start.config().wrapper() ? "run" : "started", binary.stream()),
                        denied(start, "written", spares))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<SafetyQuery> denied(MemberStart start, String use, Stream<String> files) {
        String unit = start.member().accountUnit();
        List<String> paths = files.filter(path -> !unit.isEmpty() && ConfigSetting.isLiteral(path))
                .toList();
        return start
                .unit()
                .value("User")
                .filter(user -> ConfigSetting.isLiteral(user) && !paths.isEmpty())
                .map(user -> SafetyQuery.of(
                        SUBJECT,
                        DENIED,
                        Stream.concat(Stream.of(unit, user, use), paths.stream())
                                .toArray(String[]::new)))
                .stream();
    }

    private static List<SafetyQuery> ofOpenedFiles(MemberStart start) {
        Optional<EtcdProcess> process = start.member().process();
        if (process.isEmpty()) {
            return asUnitUser(start);
        }
        return mayChangeUser(start)
                ? Stream.concat(asUnitUser(start).stream(), asProcess(start, process.get(), false).stream())
                        .toList()
                : asProcess(start, process.get(), true);
    }

    /** @param all false to leave the certificates and the database to {@link #asUnitUser} */
    private static List<SafetyQuery> asProcess(MemberStart start, EtcdProcess process, boolean all) {
        // The directories above a mount's source do not restrict a container.
        if (start.member().deployment() instanceof Deployment.Container) {
            return List.of();
        }
        List<String> files = new ArrayList<>(all ? TlsFiles.openedByMember(start) : List.of());
        if (!start.member().isContained()) {
            ReferencedFiles referenced = new ReferencedFiles(start.config(), process.workingDirectory());
            List<String> sources = start.member().credentials().sources();
            start.config()
                    .configFile()
                    .flatMap(referenced::absolute)
                    .filter(path -> !sources.contains(path))
                    .ifPresent(files::add);
            files.addAll(referenced.tokenKeys());
            List<String> written = new ArrayList<>();
            start.member().data().stream()
                    .filter(data -> all && data.isOpen() && keptData(start).equals(Optional.of(data.path())))
                    .forEach(data -> written.add(data.path() + "/member/snap/db"));
            // Such a unit may create the log's directory at its start.
            if (start.unit().value("LogsDirectory").isEmpty()) {
                written.addAll(referenced.logs());
            }
            if (!written.isEmpty() && !isPrepared(start)) {
                files.add("--");
                files.addAll(written);
            }
        }
        return query(MemberDiscovery.text("closed.sh"), Long.toString(process.pid()), files)
                .toList();
    }

    private static List<SafetyQuery> asUnitUser(MemberStart start) {
        // A wrapper script or an entrypoint may create the files.
        if (start.config().parseError().isPresent()) {
            return List.of();
        }
        String unit = start.member().accountUnit();
        return Stream.concat(
                        query(
                                MemberScripts.DIRECTORY_FUNCTIONS + MemberDiscovery.text("unreadable.sh"),
                                unit,
                                TlsFiles.openedByMember(start)),
                        denied(
                                start,
                                "written",
                                keptData(start).flatMap(_ -> start.directories()).stream()
                                        .flatMap(next -> Stream.of(next.data() + "/member/snap/db", next.wal()))))
                .toList();
    }

    /** Returns the data directory, unless the member gets new data, or systemd corrects the owner. */
    private static Optional<String> keptData(MemberStart start) {
        return start.directories()
                .map(MemberStart.Directories::data)
                .filter(_ -> StartCheck.DATA_DIR.appliesTo(start.occasion())
                        && start.unit().value("StateDirectory").isEmpty());
    }

    private static Stream<SafetyQuery> query(String script, String owner, List<String> files) {
        String[] parameters = Stream.concat(Stream.of(owner), files.stream().filter(ConfigSetting::isLiteral))
                .toArray(String[]::new);
        return parameters.length == 1 ? Stream.empty() : Stream.of(SafetyQuery.of(SUBJECT, script, parameters));
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<Fault> faults = new ArrayList<>();
        for (String line : probe.lines(queries(start))) {
            Matcher use = USE.matcher(line);
            String what = use.matches() ? use.group(2) + " cannot be " + use.group(1) : line + " cannot be read";
            faults.add(Fault.harmIf(
                    isNeeded(start, line) && (use.matches() || isAccountLoaded(start)),
                    new HostProblem(
                            what + " by the member's user"
                                    + start.unit()
                                            .value("User")
                                            .map(user -> " " + user)
                                            .orElse("")
                                    + (line.endsWith(".tmp")
                                            ? ", so etcd would exit at its next WAL file"
                                            : ", so etcd would fail to start"),
                            line.startsWith("started ")
                                    ? "a policy forbids it; with fapolicyd, run: fapolicyd-cli --file add "
                                            + line.substring("started ".length()) + " && fapolicyd-cli --update"
                                    : "check that it exists, its owner and mode, and those of its parent directories"
                                            + (line.startsWith("written ")
                                                    ? "; if root has run etcd or copied its data, `chown -R` all of it"
                                                    : ""))));
        }
        for (String path : TlsFiles.outsideMounts(start)) {
            faults.add(Fault.advice(new HostProblem(
                    path
                            + " is in none of the member's mounts, so etcd would fail to start unless its image has the file",
                    "put the file into a mounted directory, or add a mount")));
        }
        for (TlsFault file : probe.tlsFiles().unusable()) {
            // That this very binary runs with the file outranks Rappel's reading of it.
            boolean isProven = isNeeded(start, file.path())
                    && (start.has(MemberStart.Trait.NEW_BINARY) || !TlsFiles.areLoaded(start, probe));
            faults.add(Fault.harmIf(
                    isProven, new HostProblem(file.what() + "; etcd would not serve with this file", file.help())));
        }
        for (TlsFault file : probe.tlsFiles().drawbacks()) {
            faults.add(Fault.advice(new HostProblem(file.what(), file.help())));
        }
        return faults.stream().distinct().toList();
    }

    /** Whether etcd will find a file as it is now, and load it. It ignores the certificate of a plain listener. */
    private static boolean isNeeded(MemberStart start, String path) {
        boolean ignored = !start.usesTls("listen-client-urls")
                && TlsFiles.paths(start, TlsSide.CLIENT).contains(path)
                && !TlsFiles.paths(start, TlsSide.PEER).contains(path);
        return !ignored && !isPrepared(start);
    }

    private static boolean isPrepared(MemberStart start) {
        return !start.member().accountUnit().isEmpty()
                && start.unit().value("ExecStartPre").isPresent();
    }

    /** Whether systemd has loaded the user that the unit's files name. Files are read as the loaded one. */
    private static boolean isAccountLoaded(MemberStart start) {
        return start.unit().value("DynamicUser").isPresent()
                || start.unit()
                        .value("User")
                        .orElse("")
                        .equals(start.member().serviceSettings().user());
    }

    /** Whether the next process may have another account than the present one. */
    private static boolean mayChangeUser(MemberStart start) {
        Member member = start.member();
        return !member.accountUnit().isEmpty()
                && (!isAccountLoaded(start)
                        || start.config().source().unitFiles().stream()
                                .anyMatch(file -> member.newer().contains(file.path())
                                        && ACCOUNT.matcher(file.text()).find()));
    }
}
