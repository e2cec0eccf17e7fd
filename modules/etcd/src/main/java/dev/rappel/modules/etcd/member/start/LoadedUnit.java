package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A unit as systemd has loaded it. The modules reload systemd before a start, but a command such as {@code systemctl
 * restart} starts the member with options that its files no longer have.
 */
public final class LoadedUnit {

    private static final Pattern COMMAND = Pattern.compile("argv\\[]=(.*?) ; ");

    private LoadedUnit() {}

    /** Returns the threats to the member's data in a start without a reload. */
    public static StartFindings check(Etcd etcd, MemberStart start) throws Failure, InterruptedException {
        Member member = start.member();
        Matcher command = COMMAND.matcher(member.serviceSettings().execStart());
        if (!member.needsReload() || start.config().wrapper() || !command.find()) {
            return StartFindings.NONE;
        }
        String override = "[Service]\nExecStart=\nExecStart=%s\nEnvironment=\nEnvironment=%s\n"
                .formatted(command.group(1), member.serviceSettings().environment());
        List<MemberFile> texts = new ArrayList<>(member.files());
        texts.add(new MemberFile(
                MemberFile.Role.UNIT,
                member.unit(),
                override,
                "",
                "",
                member.host().clock()));
        Member loaded = member.withFiles(texts);
        MemberStart unreloaded = start.withMember(
                loaded, MemberStart.of(start.occasion(), loaded).config());
        // systemd shows arguments without their quotes, so a rejected option would prove nothing.
        return new StartFindings(StartChecks.run(etcd, unreloaded).all().stream()
                .filter(finding -> finding.blocks() && finding.check().protectsData())
                .map(finding -> new StartFindings.Finding(
                        finding.check(),
                        new HostProblem(
                                "systemd still has an earlier version of the unit: "
                                        + finding.problem().what(),
                                "run systemctl daemon-reload first, or use the systemd module"),
                        finding.checked(),
                        true))
                .toList());
    }
}
