package dev.rappel.modules.probe;

import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;

/**
 * The wait of {@code wait_for} in both languages.
 *
 * @param goal such as {@code /run/ready exists}
 * @param timeout includes the delay
 * @param interval the pause between two checks
 */
public record ConditionWait(String goal, Duration delay, Duration timeout, Duration interval) {
    @FunctionalInterface
    public interface Check {
        /** @param stamp that of the previous result */
        ProbeResult probe(String stamp, Duration left) throws Failure, InterruptedException;
    }

    /** @param last is not satisfied if the time ran out */
    public record Outcome(ProbeResult last, Duration elapsed) {}

    public Outcome await(HostAccess host, Check check) throws Failure, InterruptedException {
        Countdown time = new Countdown(host, timeout);
        if (delay.isPositive()) {
            host.reportProgress("waiting " + delay.toSeconds() + "s before the first check");
            host.pause(delay);
        }
        ProbeResult last = new ProbeResult(false, "`delay` left no time for a check", "");
        long reportedSecond = -1;
        while (!time.isOver()) {
            last = check.probe(last.stamp(), time.remaining());
            if (last.satisfied()) {
                break;
            }
            if (time.elapsed().toSeconds() > reportedSecond) {
                reportedSecond = time.elapsed().toSeconds();
                host.reportProgress("waiting until %s %s: %s".formatted(goal, time, last.seen()));
            }
            host.pause(time.cap(interval));
        }
        return new Outcome(last, time.elapsed());
    }
}
