# shellcheck shell=sh
# Prints the SHA-1 of each file, one per line.
for file; do
  sum=$(sha1sum <"$file") || exit
  echo "${sum%% *}"
done
