package dev.rappel.cli.progress;

import dev.rappel.lab.process.ProgressListener;
import org.jspecify.annotations.Nullable;

/**
 * A step in progress, which notifies its view when it ends. All state is guarded by the view's
 * monitor.
 */
final class RunningStep implements ProgressListener.Step {
    /** The view that displays a step. */
    interface View {
        /**
         * Called exactly once, when a step ends.
         *
         * @param outcome null if the step was closed without completing
         */
        void ended(RunningStep step, @Nullable String outcome);
    }

    final String what;
    final long started;
    private final View view;
    private String detail = "";
    private boolean ended;

    RunningStep(View view, String what, long started) {
        this.view = view;
        this.what = what;
        this.started = started;
    }

    String running(StepLineFormat lines, long now) {
        return lines.running(what, detail, now - started);
    }

    /** Formats the step's final line. */
    String ended(StepLineFormat lines, @Nullable String outcome, long now) {
        return outcome == null ? lines.failed(what, now - started) : lines.done(what, outcome, now - started);
    }

    @Override
    public void now(String text) {
        synchronized (view) {
            detail = text;
        }
    }

    @Override
    public void done() {
        end("");
    }

    @Override
    public void done(String outcome) {
        end(outcome);
    }

    @Override
    public void close() {
        end(null);
    }

    private void end(@Nullable String outcome) {
        synchronized (view) {
            if (!ended) {
                ended = true;
                view.ended(this, outcome);
            }
        }
    }
}
