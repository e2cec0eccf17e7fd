package dev.rappel.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A text about one host, such as the cause of its failure. */
record HostText(String host, String text) {
    /** Whether both texts are equal, or differ only in naming their own host. */
    boolean isLike(HostText other) {
        return text.equals(other.text) || withoutHost().equals(other.withoutHost());
    }

    String withHostAs(String placeholder) {
        return String.join(placeholder, withoutHost());
    }

    private List<String> withoutHost() {
        return List.of(text.split("(?<![\\w-])" + Pattern.quote(host) + "(?![\\w-])", -1));
    }

    /** Returns each text once. Of those that differ only in their host, the first stands for the others. */
    static List<String> distinct(List<HostText> texts) {
        List<List<HostText>> groups = new ArrayList<>();
        for (HostText text : texts) {
            groups.stream()
                    .filter(group -> group.getFirst().isLike(text))
                    .findFirst()
                    .ifPresentOrElse(group -> group.add(text), () -> groups.add(new ArrayList<>(List.of(text))));
        }
        return groups.stream()
                .map(HostText::merge)
                .filter(text -> !text.isBlank())
                .toList();
    }

    private static String merge(List<HostText> group) {
        String first = group.getFirst().text;
        List<String> others = group.stream()
                .filter(other -> !other.text.equals(first))
                .map(HostText::host)
                .distinct()
                .toList();
        // On its own line, because the text may end with a command.
        return others.isEmpty() ? first : first.strip() + "\n(likewise on " + HostNameRanges.brief(others) + ")";
    }
}
