# shellcheck disable=SC2034 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC3044,SC3045
rappel_lc_all=${RAPPEL_LC_ALL-${LC_ALL-}} rappel_language=${LANGUAGE-}
rappel_path=$PATH rappel_directory=$PWD rappel_umask=$(umask)
LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL PATH; unset LANGUAGE RAPPEL_LC_ALL; umask 022; cd /
if [ "${BASH_VERSION-}" ]; then
  for f in $(compgen -A function); do
    [ "$(type -at "$f")" = function ] || unset -f "$f"
  done
  f=0123456789abcdef
  for n in 1 2 3 4 5 6 7 8 9 10; do f=$f$f; done
  n=${TMPDIR-}
  unset TMPDIR
  for TMPDIR in "$n" /dev/shm /run /var/tmp /tmp; do
    [ -w "$TMPDIR" ] && true <<END && break
$f
END
  done 2>/dev/null
  [ "$TMPDIR" != "$n" ] || export TMPDIR
  unset f n
fi
