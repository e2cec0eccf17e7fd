package dev.rappel.engine.plan.order;

import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.BlockSection.Part;
import dev.rappel.engine.playbook.model.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Decides which task of a play's flat list one host runs next, given the blocks with {@code rescue} and {@code always}.
 * The host only ever moves forward.
 */
public final class BlockFlow {
    private final List<Task> tasks;
    private final int start;

    /** The blocks whose {@code always} is running on the way to an outer {@code rescue}, innermost first. */
    private final Deque<String> unwinding = new ArrayDeque<>();

    private int next;
    private boolean rescued;

    /** @param start the first task; blocks that begin before it do not rescue anything */
    public BlockFlow(List<Task> tasks, int start) {
        this.tasks = tasks;
        this.start = start;
        this.next =
                skipRescues(start, start == 0 ? List.of() : tasks.get(start - 1).sections());
    }

    /** Returns the index of the next task, or the number of tasks at the end. */
    public int next() {
        return next;
    }

    /** Whether the next task belongs to an {@code always} on the way to a {@code rescue}. */
    public boolean isUnwinding() {
        return !unwinding.isEmpty();
    }

    /** Whether a failure has been rescued. */
    public boolean hasRescued() {
        return rescued;
    }

    public void succeeded() {
        List<BlockSection> sections = tasks.get(next).sections();
        int following = skipRescues(next + 1, sections);
        if (unwinding.isEmpty() || isIn(following, unwinding.element())) {
            next = following;
        } else {
            String finished = unwinding.remove();
            propagate(sections.stream()
                    .takeWhile(section -> !section.block().equals(finished))
                    .toList());
        }
    }

    /** Whether a {@code rescue} would handle a failure of the next task. */
    public boolean canRescue() {
        return tasks.get(next).sections().stream().anyMatch(this::rescues);
    }

    /** Continues after a failure for which {@link #canRescue} is true. */
    public void rescue() {
        rescued = true;
        propagate(tasks.get(next).sections());
    }

    private void propagate(List<BlockSection> sections) {
        for (BlockSection section : sections.reversed()) {
            unwinding.remove(section.block());
            if (rescues(section)) {
                next = first(section.block(), Part.RESCUE).orElseThrow();
                return;
            }
            OptionalInt always = first(section.block(), Part.ALWAYS);
            if (section.part() != Part.ALWAYS && always.isPresent()) {
                unwinding.push(section.block());
                next = skipRescues(always.getAsInt(), sections);
                return;
            }
        }
    }

    private boolean rescues(BlockSection section) {
        return section.part() == Part.BODY
                && first(section.block(), Part.RESCUE).isPresent()
                && startOf(section.block()) >= start;
    }

    /**
     * Returns the blocks whose {@code always} is due if the host stops at the next task, innermost first.
     *
     * @param began whether that task has started or failed
     * @param failed whether it has failed, which ends an {@code always} that it belongs to
     */
    public List<BatchFailure.OpenBlock> openBlocks(boolean began, boolean failed) {
        List<BatchFailure.OpenBlock> open = new ArrayList<>();
        int covered = next;
        for (BlockSection section :
                next < tasks.size() ? tasks.get(next).sections().reversed() : List.<BlockSection>of()) {
            OptionalInt always = first(section.block(), Part.ALWAYS);
            int blockStart = startOf(section.block());
            if (always.isEmpty() || !(began || blockStart < next) || (failed && section.part() == Part.ALWAYS)) {
                continue;
            }
            int end = IntStream.iterate(next, task -> task + 1)
                    .filter(task -> !isIn(task, section.block()))
                    .findFirst()
                    .orElseThrow();
            int from = Math.max(always.getAsInt(), covered);
            if (from < end) {
                open.add(new BatchFailure.OpenBlock(blockStart, from, end));
            }
            covered = end;
        }
        return open;
    }

    /** Skips the tasks of each {@code rescue} that is not among the sections that the host is in. */
    private int skipRescues(int from, List<BlockSection> current) {
        int task = from;
        while (task < tasks.size()
                && tasks.get(task).sections().stream()
                        .anyMatch(section -> section.part() == Part.RESCUE && !current.contains(section))) {
            task++;
        }
        return task;
    }

    private boolean isIn(int task, String block) {
        return task < tasks.size()
                && tasks.get(task).sections().stream()
                        .anyMatch(section -> section.block().equals(block));
    }

    private int startOf(String block) {
        return IntStream.range(0, tasks.size())
                .filter(task -> isIn(task, block))
                .findFirst()
                .orElseThrow();
    }

    private OptionalInt first(String block, Part part) {
        BlockSection section = new BlockSection(block, part);
        return IntStream.range(0, tasks.size())
                .filter(task -> tasks.get(task).sections().contains(section))
                .findFirst();
    }
}
