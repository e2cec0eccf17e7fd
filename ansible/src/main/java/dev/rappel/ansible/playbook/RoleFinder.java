package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds roles where Ansible searches for them, including those that {@code ansible-galaxy} has installed. */
record RoleFinder(AnsibleSettings settings, Path playbookDirectory, YamlFiles files) {

    /**
     * @param user the role that depends on or includes it
     * @param collections the collections that a short name may be in
     */
    Role find(String name, Optional<Role> user, List<String> collections, SourceSpan span) throws Refusal {
        List<Path> directories = new ArrayList<>(roleDirectories(user));
        directories.addAll(List.of(playbookDirectory, LocalPaths.directory()));
        try {
            Stream<String> prefixes = Stream.concat(user.flatMap(Role::collection).stream(), collections.stream());
            Optional<Role> found = Stream.concat(Stream.of(name), prefixes.map(prefix -> prefix + "." + name))
                    .flatMap(qualified -> inCollection(qualified, user).stream())
                    .findFirst();
            String expanded = LocalPaths.expandHome(name);
            return found.or(() -> directories.stream()
                            .map(directory -> directory.resolve(expanded).normalize())
                            .filter(Files::isDirectory)
                            .findFirst()
                            .map(path -> new Role(
                                    path,
                                    Path.of(expanded).isAbsolute() ? String.valueOf(path.getFileName()) : name,
                                    Optional.empty())))
                    .orElseThrow(() -> missing(name, directories, span));
        } catch (InvalidPathException e) {
            throw missing(name, directories, span);
        }
    }

    /** Returns the directories that hold nothing but roles. */
    List<Path> roleDirectories(Optional<Role> user) {
        List<Path> directories = new ArrayList<>(List.of(playbookDirectory.resolve("roles")));
        directories.addAll(settings.rolesPath());
        user.ifPresent(role -> directories.add(YamlFiles.directoryOf(role.path())));
        return directories;
    }

    /** Returns the name of the installed collection that contains a directory. */
    static Optional<String> collectionOf(Path directory, AnsibleSettings settings) {
        Path absolute = directory.toAbsolutePath().normalize();
        return settings.collectionsPath().stream()
                .map(RoleFinder::namespaces)
                .filter(absolute::startsWith)
                .map(root -> root.relativize(absolute))
                .filter(relative -> relative.getNameCount() >= 2)
                .map(relative -> relative.getName(0) + "." + relative.getName(1))
                .findFirst();
    }

    /** Finds a playbook by a name such as {@code acme.tools.site}. */
    static Optional<Path> playbookOfCollection(String qualified, Path playbookDirectory, AnsibleSettings settings) {
        if (!qualified.matches("\\w+(\\.[\\w-]+){2,}")) {
            return Optional.empty();
        }
        String[] parts = qualified.replaceFirst("\\.ya?ml$", "").split("\\.", 3);
        List<Path> directories = installed(parts[0], parts[1], playbookDirectory, settings)
                .map(collection -> collection.resolve("playbooks"))
                .toList();
        return YamlFiles.EXTENSIONS.stream()
                .filter(_ -> parts.length == 3)
                .flatMap(extension -> YamlFiles.find(directories, parts[2].replace('.', '/') + extension).stream())
                .findFirst();
    }

    /** Returns the places where a collection may be installed. */
    private static Stream<Path> installed(
            String namespace, String name, Path playbookDirectory, AnsibleSettings settings) {
        return Stream.concat(Stream.of(playbookDirectory.resolve("collections")), settings.collectionsPath().stream())
                .map(RoleFinder::namespaces)
                .map(root -> root.resolve(namespace).resolve(name));
    }

    private static Path namespaces(Path root) {
        return root.endsWith("ansible_collections") ? root : root.resolve("ansible_collections");
    }

    private static Refusal missing(String name, List<Path> directories, SourceSpan span) {
        return new Refusal(Diagnostic.error(AnsibleErrorCode.NO_SUCH_ROLE, "role `" + name + "` was not found", span)
                .note("searched: "
                        + directories.stream().map(Path::toString).distinct().collect(Collectors.joining(", ")))
                .help("install it with `ansible-galaxy`, or add its directory to ANSIBLE_ROLES_PATH"));
    }

    private Optional<Role> inCollection(String qualified, Optional<Role> user) {
        String[] parts = qualified.split("\\.", 3);
        if (parts.length < 3 || qualified.contains("/")) {
            return Optional.empty();
        }
        Stream<Path> installed = installed(parts[0], parts[1], playbookDirectory, settings);
        Stream<Path> checkedOut = user.stream()
                .map(role -> role.path().resolve("../..").normalize())
                .filter(root -> isCheckoutOf(root, parts[0], parts[1]));
        return Stream.concat(installed, checkedOut)
                .map(collection -> collection.resolve("roles").resolve(parts[2].replace('.', '/')))
                .filter(Files::isDirectory)
                .findFirst()
                .map(path -> new Role(path, parts[2], Optional.of(parts[0] + "." + parts[1])));
    }

    private boolean isCheckoutOf(Path root, String namespace, String name) {
        try {
            return files.document(root.resolve("galaxy.yml")).orElse(null) instanceof YamlNode.Mapping galaxy
                    && Nodes.get(galaxy, "namespace").map(String::valueOf).equals(Optional.of(namespace))
                    && Nodes.get(galaxy, "name").map(String::valueOf).equals(Optional.of(name));
        } catch (Refusal unreadable) {
            return false;
        }
    }
}
