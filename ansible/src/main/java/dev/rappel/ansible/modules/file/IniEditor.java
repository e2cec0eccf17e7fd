package dev.rappel.ansible.modules.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the edit of one {@code ini_file} task on {@link ByteLines}. */
final class IniEditor {
    private static final Pattern BLANK_OR_COMMENT = Pattern.compile("[ \\t]*([#;].*)?\n", Pattern.UNIX_LINES);

    private final IniFileArguments args;
    private final String option;
    private final Pattern assignment;

    /** The requested values that no line has yet. */
    private final List<String> pending;

    IniEditor(IniFileArguments args) {
        this.args = args;
        option = ByteLines.bytes(args.option());
        assignment = Pattern.compile(
                "[ \\t]*(?<comment>[#;]?)[ \\t]*" + Pattern.quote(option) + "[ \\t]*(?:=|$)[ \\t]*(?<value>.*)",
                Pattern.UNIX_LINES);
        pending = args.value().map(List::of).or(args::values).orElse(List.of()).stream()
                .map(ByteLines::bytes)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Edits the lines and returns a summary; empty if nothing changes. */
    Optional<String> edit(List<String> lines) {
        int start = 0;
        if (!args.section().isEmpty()) {
            Pattern header = Pattern.compile(
                    "\\[\\s*" + Pattern.quote(ByteLines.bytes(args.section().strip())) + "\\s*]");
            while (start < lines.size() && !header.matcher(lines.get(start)).lookingAt()) {
                start++;
            }
            if (start++ == lines.size()) {
                return args.isPresent() ? Optional.of(addSection(lines)) : Optional.empty();
            }
        }
        int end = start;
        while (end < lines.size() && !lines.get(end).startsWith("[")) {
            end++;
        }
        if (option.isEmpty()) {
            if (args.isPresent()) {
                return Optional.empty();
            }
            lines.subList(start - 1, end).clear();
            return Optional.of("section removed");
        }
        List<String> section = lines.subList(start, end);
        if (args.isPresent()) {
            return setOption(section);
        }
        boolean removed = section.removeIf(line -> valueOf(line, false)
                .filter(value -> args.exclusive() || pending.contains(value))
                .isPresent());
        return Optional.of("option changed").filter(_ -> removed);
    }

    private String addSection(List<String> lines) {
        lines.add("[" + ByteLines.bytes(args.section()) + "]\n");
        if (option.isEmpty()) {
            return "only section added";
        }
        lines.addAll(pendingLines());
        return "section and option added";
    }

    private Optional<String> setOption(List<String> section) {
        List<String> before = List.copyOf(section);
        List<Integer> others = new ArrayList<>();
        boolean bare = false;
        for (int i = 0; i < section.size(); i++) {
            Optional<String> value = valueOf(section.get(i), args.modifyInactiveOption());
            if (value.isEmpty()) {
                continue;
            }
            if (pending.remove(value.get())) {
                boolean empty = value.get().isEmpty() && args.allowNoValue();
                bare |= empty;
                replace(section, i, empty ? option + "\n" : line(value.get()));
            } else if (pending.isEmpty() && args.allowNoValue()) {
                bare = true;
                replace(section, i, option + "\n");
                break;
            } else {
                others.add(i);
            }
        }
        if (args.exclusive() && !args.allowNoValue()) {
            while (!others.isEmpty() && !pending.isEmpty()) {
                replace(section, others.removeFirst(), line(pending.removeFirst()));
            }
            others.reversed().forEach(i -> section.remove(i.intValue()));
        }
        if (pending.isEmpty() && (bare || !args.allowNoValue())) {
            return Optional.of("option changed").filter(_ -> !section.equals(before));
        }
        int end = section.size();
        while (end > 0 && BLANK_OR_COMMENT.matcher(section.get(end - 1)).matches()) {
            end--;
        }
        section.addAll(end, pendingLines());
        return Optional.of("option added");
    }

    private List<String> pendingLines() {
        return pending.isEmpty()
                ? List.of(option + "\n")
                : pending.stream().map(this::line).toList();
    }

    private void replace(List<String> section, int index, String line) {
        if (!args.ignoreSpaces() || !valueOf(section.get(index), false).equals(valueOf(line, false))) {
            section.set(index, line);
        }
    }

    private String line(String value) {
        return option + (args.noExtraSpaces() ? "=" : " = ") + value + "\n";
    }

    /** Returns the value if the line sets the option. */
    private Optional<String> valueOf(String line, boolean includeComments) {
        Matcher match = assignment.matcher(line);
        return match.lookingAt() && (includeComments || match.group("comment").isEmpty())
                ? Optional.of(match.group("value"))
                : Optional.empty();
    }
}
