package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.change.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks one host before a version change. Has no side effects. */
final class HostChecks {

    /**
     * The unit types for which systemd tracks the member's process; etcd's own units use notify.
     */
    private static final Set<String> UNIT_TYPES = Set.of("notify", "notify-reload", "simple", "exec", "");

    private final PreflightContext context;
    private final PreflightArguments args;
    private final VersionStep step;
    private final List<ClusterProblem> found = new ArrayList<>();

    private HostChecks(PreflightContext context, PreflightArguments args, VersionStep step) {
        this.context = context;
        this.args = args;
        this.step = step;
    }

    /** Runs all checks on all hosts. */
    static List<ClusterProblem> of(PreflightContext context, PreflightArguments args, VersionStep step) {
        HostChecks checks = new HostChecks(context, args, step);
        for (HostReport seen : context.hosts()) {
            seen.member().ifPresent(member -> checks.host(seen, member));
        }
        return checks.found;
    }

    /** Checks only for options that a rollback would lose. */
    static List<ClusterProblem> lostOptions(PreflightContext context, PreflightArguments args, VersionStep step) {
        HostChecks checks = new HostChecks(context, args, step);
        context.hosts()
                .forEach(seen -> context.runs(seen).map(MinorVersion::of).ifPresent(now -> checks.options(seen, now)));
        return checks.found;
    }

    /**
     * Checks that the options can be translated. Skips a member whose previous configuration was backed up, because
     * the backup is restored in full. A stopped member cannot be checked: the version of its options is unknown.
     */
    private void options(HostReport seen, MinorVersion now) {
        seen.member()
                .filter(m -> m.isDeployed() && !now.equals(step.to()))
                .filter(_ -> ConfigTranslator.supports(now, step.to()))
                .filter(m -> !m.isKeptFor(step.to(), now))
                .ifPresent(member -> ConfigTranslator.translate(member.config(now), now, step.to())
                        .refusals()
                        .forEach(r -> found.add(new ClusterProblem(
                                seen.host(), r.setting() + " (" + r.where() + "): " + r.why(), r.help()))));
    }

    private void host(HostReport seen, Member member) {
        MinorVersion now = context.runs(seen).map(MinorVersion::of).orElse(step.from());
        boolean translates = now.equals(step.to()) || (step.walkable() && now.isNextTo(step.to()));
        VersionChangeCheck.of(member, now, translates ? step.to() : now, context.target(args.to()), args.freeSpace())
                .forEach(f -> found.add(new ClusterProblem(seen.host(), f.what(), f.help())));
        if (!member.isDeployed()) {
            return;
        }

        String type = member.serviceSettings().type();
        if (!UNIT_TYPES.contains(type) && member.container().isEmpty()) {
            found.add(new ClusterProblem(
                    seen.host(), member.unit() + " has Type=" + type + ", which is not supported", "set Type=notify"));
        }
        Optional.ofNullable(context.releases().architectures().get(seen.host()))
                .filter(machine -> !same(machine, member.host().arch()))
                .ifPresent(
                        machine -> found.add(
                                new ClusterProblem(
                                        seen.host(),
                                        "its architecture is " + member.host().arch() + ", but the release is for "
                                                + machine,
                                        "use the release for "
                                                + ArchiveArchitectureReader.releaseName(
                                                        member.host().arch())
                                                + ": put it beside the other archive, or set this host's etcd_archive in the inventory")));
        if (EtcdVersions.needsUnsupportedArch(step.to(), member.host().arch()) && !setsUnsupportedArch(member)) {
            found.add(new ClusterProblem(
                    seen.host(),
                    "etcd 3.4 does not start on " + member.host().arch() + " by default",
                    "set ETCD_UNSUPPORTED_ARCH in the unit's environment"));
        }
    }

    private static boolean setsUnsupportedArch(Member member) {
        return member.files().stream().anyMatch(t -> t.text().contains("ETCD_UNSUPPORTED_ARCH"));
    }

    private static boolean same(String machine, String uname) {
        return ArchiveArchitectureReader.releaseName(machine).equals(ArchiveArchitectureReader.releaseName(uname));
    }
}
