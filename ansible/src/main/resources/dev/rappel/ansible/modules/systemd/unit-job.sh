# shellcheck shell=sh
# Starts, stops, restarts or reloads a unit, and exits with systemctl's status.
# $1 unit, $2 the verb, $3 "--no-block" or nothing
case $2 in stop | restart) note_dependents 2> /dev/null ;; esac
# Tasks follow each other faster than in Ansible, so they could exceed the unit's start limit.
case $2 in start | restart) systemctl reset-failed -- "$1" 2> /dev/null ;; esac
systemctl ${3:+"$3"} "$2" -- "$1"
