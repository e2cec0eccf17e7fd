package dev.rappel.ansible.modules.file.archive;

import dev.rappel.ansible.modules.file.download.RequestedPermissions;
import dev.rappel.modules.file.archive.ArchiveListing;
import dev.rappel.modules.file.archive.UnpackedState;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares a destination with an archive as Ansible does: like {@code tar --diff}, which also looks at times and
 * owners. The task's owner, group and mode apply to every listed entry and to the top-level directories.
 *
 * @param identities the output of identities.sh, by first word
 */
record ArchiveComparison(
        UnpackedState state, Map<String, String> identities, RequestedPermissions permissions, boolean zip) {
    /** The name of the destination directory among the entries. */
    static final String DEST = ".";

    private static final DateTimeFormatter STAT_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xx", Locale.ROOT);
    private static final DateTimeFormatter TAR_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** Whether all entries match in everything but their content. */
    boolean metadataMatches() {
        return state.archive().members().stream()
                .filter(member -> !member.name().matches("/?"))
                .map(ArchiveListing.Entry::normalized)
                .allMatch(entry -> find(entry.name().isEmpty() ? DEST : entry.name())
                        .filter(found -> matches(entry, found))
                        .isPresent());
    }

    private boolean matches(ArchiveListing.Entry entry, UnpackedState.Present found) {
        boolean hasMode = permissions.mode().isPresent()
                || entry.mode() < 0
                || ((found.mode() ^ entry.mode()) & (zip ? 0777 : 07777)) == 0;
        if (!found.hasShapeOf(entry)) {
            return false;
        }
        return switch (entry.type()) {
            case 'd' -> hasMode || found.target().isPresent();
            case '-' ->
                hasMode && (zip || (utc(found.changed()).equals(entry.modified()) && hasArchivedOwner(entry, found)));
            default -> true;
        };
    }

    private boolean hasArchivedOwner(ArchiveListing.Entry entry, UnpackedState.Present found) {
        String[] ids = identities.getOrDefault("ids:" + entry.ids(), "").split(" ", -1);
        return !isRoot()
                || ids.length != 2
                || ((permissions.owner().isPresent() || ids[0].equals(found.uid()))
                        && (permissions.group().isPresent() || ids[1].equals(found.gid())));
    }

    private static String utc(String statTime) {
        return TAR_TIME.format(OffsetDateTime.parse(statTime.replaceFirst("\\.\\d+", ""), STAT_TIME)
                .withOffsetSameInstant(ZoneOffset.UTC));
    }

    /** The names that get the task's permissions, children before parents. */
    List<String> targets() {
        Set<String> names = new TreeSet<>(
                Comparator.<String, Boolean>comparing(DEST::equals).thenComparing(Comparator.reverseOrder()));
        for (ArchiveListing.Entry member : state.archive().members()) {
            for (String name : List.of(member.normalized().name(), member.name().split("/", -1)[0])) {
                names.add(name.isEmpty() ? DEST : name);
            }
        }
        return List.copyOf(names);
    }

    /** The existing targets that do not have the task's permissions. */
    List<String> wrongPermissions() {
        return targets().stream()
                .filter(name ->
                        find(name).filter(found -> !hasPermissions(found)).isPresent())
                .toList();
    }

    private boolean hasPermissions(UnpackedState.Present found) {
        int bits = found.mode() & 07777;
        return found.owned() && (found.target().isPresent() || permissions.modeFor(bits, found.isDirectory()) == bits);
    }

    /** Whether the task's user may change an entry's permissions. */
    boolean mayChange(UnpackedState.Present found) {
        return isRoot() || found.uid().equals(identities.get("uid"));
    }

    private boolean isRoot() {
        return "0".equals(identities.get("uid"));
    }

    /** Whether the destination directory itself gets other permissions, from the task or from the archive's root entry. */
    boolean changesDest() {
        return wrongPermissions().contains(DEST)
                || state.archive().members().stream()
                        .filter(member -> member.name().equals("./"))
                        .anyMatch(root -> find(DEST)
                                .filter(found -> !matches(root, found) || !hasArchivedOwner(root, found))
                                .isPresent());
    }

    Optional<UnpackedState.Present> find(String name) {
        if (!name.equals(DEST)) {
            return Optional.ofNullable(state.there().get(name));
        }
        return Optional.ofNullable(identities.get("dest"))
                .map(line -> line.split(" ", -1))
                .map(stat -> {
                    boolean owned = identities.getOrDefault("owner", stat[1]).equals(stat[1])
                            && identities.getOrDefault("group", stat[2]).equals(stat[2]);
                    return new UnpackedState.Present(
                            Integer.parseInt(stat[0], 8), stat[1], stat[2], "", owned, 0, Optional.empty(), true);
                });
    }

    ArchiveComparison with(UnpackedState other) {
        return new ArchiveComparison(other, identities, permissions, zip);
    }
}
