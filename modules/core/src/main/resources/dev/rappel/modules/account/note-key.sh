# shellcheck shell=sh disable=SC2154
# Notes the hashes of the key pair $1 that has just been generated, so that its undo can tell whether it has changed.
for file in "$1" "$1.pub"; do
  allocate "$file"
  identify "$file"
  (umask 077 && printf %s "$fingerprint" >"$backup.written" && flush "$backup.written") || exit
done
