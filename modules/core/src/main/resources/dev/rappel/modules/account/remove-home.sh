# shellcheck shell=sh
# Removes the new home directory $1, unless it holds anything that is not in the skeleton $3. $2 is the subject.
# include: durable.sh
[ -e "$1" ] || [ -L "$1" ] || exit 0
manifest() {
  (cd -- "$1" && find . -printf '%y %l %p\n' -type f -exec sha256sum -- {} +)
}
[ ! -d "$3" ] || skeleton=$(manifest "$3")
# The skeleton's lines are doubled to drop out.
if [ ! -L "$1" ] && home=$(manifest "$1") &&
  [ -z "$(printf '%s\n' "$home" "${skeleton-d  .}" "${skeleton-d  .}" | sort | uniq -u)" ]; then
  rm -rf --one-file-system -- "$1" && flush "$1"
else
  report kept "$2"
fi
