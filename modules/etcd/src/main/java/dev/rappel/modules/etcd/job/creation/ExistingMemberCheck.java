package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares a member that a creation leaves as it is with what was requested. Performs no I/O. */
record ExistingMemberCheck(String host, Member member, NewMemberSettings settings) {
    private static final NoteKind UNAPPLIED_OPTIONS = new NoteKind("etcd-create-existing-options");

    List<ClusterProblem> problems(VersionNumber requested) {
        List<ClusterProblem> problems = new ArrayList<>();
        member.runningVersion()
                .or(member::installed)
                .filter(version -> !version.equals(requested))
                .ifPresent(version -> problems.add(new ClusterProblem(
                        host,
                        "its member has etcd %s, not %s".formatted(version.written(), requested.written()),
                        "change the version with %s, or give the archive of %s"
                                .formatted(
                                        MinorVersion.of(version).equals(MinorVersion.of(requested))
                                                ? "etcd-patch.yml"
                                                : "etcd-change-version.yml",
                                        version.written()))));
        if (settings.tls() && !(requiresTls("listen-peer-urls", "peer-") && requiresTls("listen-client-urls", ""))) {
            problems.add(
                    new ClusterProblem(
                            host,
                            "its member does not require mutual TLS",
                            "run etcd-issue-certificates.yml and etcd-enable-tls.yml, then that again with -e etcd_require_tls=true; or accept it with -e etcd_tls=false"));
        }
        return problems;
    }

    private boolean requiresTls(String listenOption, String prefix) {
        List<String> urls =
                CommaSeparated.split(member.option(listenOption).stream().toList());
        return urls.stream().anyMatch(url -> url.startsWith("https:"))
                && urls.stream()
                        .noneMatch(url ->
                                url.startsWith("http:") && !url.matches("http://(127\\.[0-9.]+|localhost|\\[::1]):.*"))
                && member.option(prefix + "trusted-ca-file").isPresent();
    }

    /** Names the requested options that the member does not have. Their values may be secret. */
    Optional<Note> unappliedOptions() {
        List<String> differing = settings.options().orElse(Map.of()).keySet().stream()
                .filter(name -> !settings.option(name).equals(member.option(name)))
                .sorted()
                .toList();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(UNAPPLIED_OPTIONS
                        .of("etcd_options is not applied to the existing member: " + String.join(", ", differing)
                                + "; use etcd-tune.yml")
                        .on(host));
    }
}
