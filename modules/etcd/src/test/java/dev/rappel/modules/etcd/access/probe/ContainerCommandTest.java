package dev.rappel.modules.etcd.access.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContainerCommandTest {
    @ParameterizedTest
    @CsvSource({
        "/bin/etcd|--name|a b, etcd|--name|a b,",
        "dumb-init|--|etcd|--name=a, etcd|--name=a, dumb-init",
        "sh|-c|exec etcd --data-dir=/var/lib/etcd, etcd|--data-dir=/var/lib/etcd, sh",
        "sh|-c|etcd \\|  --name a, etcd|--name|a, sh",
        "/entrypoint.sh|/run.sh, etcd, /entrypoint.sh"
    })
    void finds_the_arguments_of_etcd(String command, String arguments, @Nullable String entrypoint) {
        assertThat(ContainerCommand.of(List.of(command.split("\\|")), List.of()))
                .isEqualTo(new ContainerCommand(
                        List.of(arguments.split("\\|")), List.of(), Optional.ofNullable(entrypoint)));
    }
}
