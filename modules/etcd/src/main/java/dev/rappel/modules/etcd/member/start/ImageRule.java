package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.List;
import java.util.Optional;

/** Checks that the host has, or can pull, an image that a task has put into the member's manifest or unit. */
final class ImageRule implements StartRule {

    private static final String ABSENT = "absent";

    /** The scripts of the version change exit with 3 if the image cannot be pulled, and print why. */
    private static final String LOOK_UP = "echo " + ABSENT + "\n(\n%s\n) || [ $? = 3 ]\n";

    private static final String ON_NODE =
            MemberScripts.POD_FUNCTIONS + "has_crictl || need ctr\nhas_image \"$1\" && exit 0\n"
                    + LOOK_UP.formatted(ScriptFactory.text(Member.class, "find-image.sh"));

    private static final String IN_ENGINE = "\"$1\" image inspect \"$2\" > /dev/null 2>&1 && exit 0\n"
            + LOOK_UP.formatted(ScriptFactory.text(Member.class, "container-find-image.sh"));

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        return newImage(start)
                .map(image -> start.member()
                        .container()
                        .map(container -> SafetyQuery.of(
                                "the image " + image,
                                IN_ENGINE,
                                container.current().engine(),
                                image))
                        .orElseGet(() -> SafetyQuery.of("the image " + image, ON_NODE, image)))
                .stream()
                .toList();
    }

    /** The etcd modules stage their image themselves. */
    private static Optional<String> newImage(MemberStart start) {
        Optional<String> installed = start.member().etcd().map(Artifact::location);
        return start.member()
                .nextImage()
                .filter(image -> !installed.equals(Optional.of(image)) && ConfigSetting.isLiteral(image))
                .filter(_ -> start.member().host().isRoot() && !start.has(MemberStart.Trait.STRICT));
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<String> answer = probe.lines(queries(start));
        if (!answer.contains(ABSENT)) {
            return List.of();
        }
        String missing = "the image " + newImage(start).orElseThrow() + " is not on the host";
        String help = "correct its name, or pull or import it in an earlier task";
        return List.of(
                answer.size() > 1
                        ? Fault.harm(new HostProblem(missing + ", and cannot be pulled: " + answer.getLast(), help))
                        : Fault.advice(
                                new HostProblem(missing + ", so the member stays down until it is pulled", help)));
    }
}
