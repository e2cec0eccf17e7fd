# shellcheck shell=sh
# Lets a plan wait only once for repositories that do not answer. See PackageSimulation.

repositories_failed() {
  echo repositories=unavailable
  exit 100
}

# Precedes a command that contacts the repositories. Exits if they have already failed in this plan.
need_repositories() { [ -z "${RAPPEL_REPOSITORIES_FAILED-}" ] || repositories_failed; }
