package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.UndeclaredDisruption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ManifestCommandsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
        mv @/etcd.yaml /root/                               # etcd LASTING
        sudo rm -f "@/etcd.yaml"                            # etcd LASTING
        mv @/*.yaml /tmp                                    # etcd LASTING, kube-apiserver LASTING
        mv @ /tmp/off                                       # etcd LASTING, kube-apiserver LASTING
        test -e /x && mv @/etcd.yaml /tmp                   # etcd UNKNOWN
        mv /root/etcd.yaml @/                               # etcd UNKNOWN
        mv @/etcd.yaml /tmp; sleep 20; mv /tmp/etcd.yaml @  # etcd UNKNOWN
        sed -i 's/a/b/' @/kube-apiserver.yaml               # kube-apiserver UNKNOWN
        cat /tmp/new > @/etcd.yaml                          # etcd UNKNOWN
        cp @/etcd.yaml /root/etcd.yaml                      # ``
        cp -a @ /root/backup                                # ``
        cp /tmp/kube-vip.yaml @/                            # ``
        sed -n p @/etcd.yaml > /tmp/copy                    # ``
        grep image @/etcd.yaml | tee /tmp/image             # ``
        mv @/kube-scheduler.yaml /tmp                       # ``
        """)
    void only_a_change_of_a_guarded_manifest_is_an_interruption(String command, String expected) {
        Act act = Act.quiet(Act.Kind.CHANGE, "command", "")
                .withAddedEffects(List.of(
                        new CommandOutline(command.replace("@", "/etc/kubernetes/manifests"), true, true),
                        new UndeclaredDisruption()));

        assertThat(ManifestCommands.withInferredEffects(act)
                        .effects(InferredEffects.class)
                        .flatMap(inferred -> inferred.effects().stream())
                        .flatMap(effect -> effect
                                        instanceof
                                        Disruption(Disruption.Container(String name), Disruption.Extent extent)
                                ? Stream.of(name + " " + extent)
                                : Stream.empty())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }
}
