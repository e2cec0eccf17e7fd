package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.Notices;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.List;
import java.util.stream.Stream;

/** What a check of new URLs has found. The problems block the change. */
record UrlFindings(List<ClusterProblem> problems, Notices notices) {
    static final UrlFindings NONE = new UrlFindings(List.of(), Notices.NONE);

    UrlFindings {
        problems = List.copyOf(problems);
    }

    UrlFindings and(UrlFindings other) {
        return new UrlFindings(
                Stream.concat(problems.stream(), other.problems.stream()).toList(), notices.and(other.notices));
    }
}
