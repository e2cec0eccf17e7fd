# shellcheck shell=sh
# Reloads systemd and records the time for changed-unit-files.sh.
systemctl daemon-reload && mkdir -p /run/rappel && touch /run/rappel/daemon-reload
