package dev.rappel.cli.session;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The directories in which {@code ansible-galaxy} installs roles and collections. */
record AnsibleSearchPaths(List<Path> roles, List<Path> collections) {

    static AnsibleSearchPaths of(Map<String, String> environment) {
        String home = environment.getOrDefault("ANSIBLE_HOME", "~/.ansible");
        return new AnsibleSearchPaths(
                split(environment.getOrDefault(
                        "ANSIBLE_ROLES_PATH", home + "/roles:/usr/share/ansible/roles:/etc/ansible/roles")),
                split(environment.getOrDefault(
                        "ANSIBLE_COLLECTIONS_PATH", home + "/collections:/usr/share/ansible/collections")));
    }

    private static List<Path> split(String paths) {
        return Stream.of(paths.split(":"))
                .filter(path -> !path.isEmpty())
                .map(path -> Path.of(AccessOptions.absolutePath(path)))
                .toList();
    }
}
