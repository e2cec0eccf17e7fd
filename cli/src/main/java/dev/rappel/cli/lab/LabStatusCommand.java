package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TextColumns;
import dev.rappel.lab.LabFault;
import dev.rappel.lab.LabFaults;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.cluster.LabMemberStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code rappel lab status}: shows each running lab, as currently reported by Docker, the hosts and
 * the members.
 */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Shows the hosts, members and faults of running labs.")
@Examples("rappel lab status")
final class LabStatusCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--name", paramLabel = "LAB", description = "Show only this lab (default: all).")
    private @Nullable String name;

    @Override
    public Integer call() throws Failure, InterruptedException {
        LabLifecycle labs = LabLifecycle.ofThisUser();
        PrintWriter out = Streams.out(spec);
        List<String> names = name == null ? labs.names() : List.of(name);
        if (names.isEmpty()) {
            out.println("no lab is running; create one with rappel lab up");
        }
        String separator = "";
        for (String labName : names) {
            out.print(separator);
            show(LabNameOption.open(labName), out);
            separator = System.lineSeparator();
        }
        out.flush();
        return 0;
    }

    private static void show(RunningLab lab, PrintWriter out) throws Failure, InterruptedException {
        LabText.print(lab, out);
        var cluster = lab.clusterStatus();
        if (cluster.isPresent()) {
            out.println();
            members(cluster.get(), out);
        }
        Map<String, List<LabFault>> faults = new LabFaults(lab).active();
        out.println();
        if (faults.isEmpty()) {
            out.println("no faults");
        }
        faults.forEach((host, list) -> out.println(
                "fault on " + host + ": " + list.stream().map(LabFault::shown).collect(Collectors.joining("; "))));
    }

    private static void members(ClusterStatus status, PrintWriter out) {
        TextColumns table =
                new TextColumns().row("member", "unit", "etcd", "cluster", "storage", "role", "term", "revision", "db");
        for (LabMemberStatus member : status.members()) {
            if (member.answer().isEmpty()) {
                table.row(member.member().name(), member.unit(), "no answer", "", "", "", "", "", "");
                continue;
            }
            LabMemberStatus.Answer answer = member.answer().get();
            table.row(
                    member.member().name(),
                    member.unit(),
                    answer.version().toString(),
                    answer.clusterVersion(),
                    answer.storageVersion().orElse("-"),
                    answer.leader() ? "leader" : answer.learner() ? "learner" : "follower",
                    Long.toString(answer.term()),
                    Long.toString(answer.revision()),
                    answer.dbSize() / 1024 + " KiB");
        }
        table.text().lines().forEach(out::println);
    }
}
