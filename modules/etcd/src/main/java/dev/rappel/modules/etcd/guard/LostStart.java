package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds work after which a member's host no longer starts it as before. */
record LostStart(HostAccess host, UpcomingStart upcoming, GuardSettings settings) {
    private static final NoteKind BYPASS = new NoteKind("etcd-script-bypassed");
    private static final long MAX_SCRIPT_BYTES = 1 << 20;

    /** Commands whose result etcd would miss at its next start, at the latest after a reboot. */
    private static final Pattern PREPARATION = Pattern.compile(
            "(?m)^[^#\\n]*?(?:^|[\\s;&|(`/])(mount|cryptsetup|curl|wget|rsync|scp|cp|vault|sops|gpg|openssl|aws|gcloud|envsubst|confd|consul-template)\\s");

    private static final Pattern SERVICE_MODULE =
            Pattern.compile("(.*\\.)?(systemd|systemd_service|service|command|shell|raw)");

    /** Returns the hazard of a reboot that leaves a serving member down. {@code etcd.reboot} refuses that by itself. */
    Notices atReboot(Member member) {
        if (!upcoming.reboots() || upcoming.change().module().startsWith("etcd.") || !member.isRunning()) {
            return Notices.NONE;
        }
        List<PendingChange> before = upcoming.before();
        int disabling = IntStream.range(0, before.size())
                .filter(index -> PlannedUnitState.isDisabledBy(before.get(index).acts(), member.unit()))
                .max()
                .orElse(-1);
        if (disabling < 0 && !isDisabled(member)) {
            return Notices.NONE;
        }
        Pattern names = Pattern.compile("etcd|kubelet|" + Pattern.quote(HostMembers.withoutSuffix(member.unit())));
        if (before.stream().skip(disabling + 1L).anyMatch(change -> mayEnable(change, names))
                || settings.laterTasks().stream().anyMatch(task -> mayStart(task, names))) {
            return Notices.NONE;
        }
        return Notices.of(ChangeHazards.DISABLED_UNIT
                .of(member.supervisor().describe(member.unit())
                        + " does not start at boot, and no later task starts it, so the member would stay down")
                .withRemedy("run `%s` on that host, or start it in a later task"
                        .formatted(member.supervisor().enableCommand(member))));
    }

    private static boolean isDisabled(Member member) {
        Deployment.Enablement enablement = member.deployment().state().enablement();
        return enablement == Deployment.Enablement.DISABLED || enablement == Deployment.Enablement.MASKED;
    }

    /** The run checks the unit again right before the reboot. */
    private static boolean mayEnable(PendingChange change, Pattern names) {
        return change.acts().isEmpty()
                || change.acts().stream()
                        .filter(act -> !act.disrupts() && act.difference().isEmpty())
                        .flatMap(act -> Stream.concat(
                                Stream.of(act.subject()),
                                act.effects(CommandOutline.class).map(CommandOutline::text)))
                        .anyMatch(text -> names.matcher(text).find());
    }

    private static boolean mayStart(GuardSettings.WrittenTask task, Pattern names) {
        if (task.module().matches("etcd\\.start|(.*\\.)?(script|docker_.*|podman_.*)")) {
            return true;
        }
        return SERVICE_MODULE.matcher(task.module()).matches()
                && task.arguments().stream()
                        .anyMatch(text ->
                                text.contains("{{") || names.matcher(text).find());
    }

    /**
     * Returns what to say if the etcd modules replace a member's start script to change an option. Only a plan sees that,
     * because the script is no longer the member's once the files are written.
     */
    Notices byBypass(Member member, MemberStart next) throws Failure, InterruptedException {
        boolean rewritten =
                upcoming.before().stream().anyMatch(change -> change.module().matches("etcd\\.(config|options)"));
        if (!rewritten
                || next.config().wrapper()
                || !MemberStart.of(next.occasion(), member).config().wrapper()) {
            return Notices.NONE;
        }
        host.prefetch(List.of(), member.scripts());
        for (String script : member.scripts()) {
            Matcher preparation = PREPARATION.matcher(read(script));
            if (preparation.find()) {
                return Notices.of(ChangeHazards.BYPASSED_SCRIPT
                        .of("systemd would start etcd without %s from now on, so its `%s` would no longer run"
                                .formatted(script, preparation.group(1)))
                        .withRemedy(
                                "make the changes of options that the plan shows in %s, restart the member, and plan again"
                                        .formatted(script)));
            }
        }
        return Notices.of(
                BYPASS.of(
                        "systemd will start etcd without its script from now on; to keep the script, change the options in it first"));
    }

    /** Returns no text for a file that is no script, such as a key that the script names. */
    private String read(String path) throws Failure, InterruptedException {
        try {
            String text =
                    new String(host.read(path, MAX_SCRIPT_BYTES).orElseGet(() -> new byte[0]), StandardCharsets.UTF_8);
            return text.startsWith("#!") || path.endsWith(".sh") ? text : "";
        } catch (Failure unreadable) {
            Failures.throwIfUnreachable(unreadable);
            return "";
        }
    }
}
