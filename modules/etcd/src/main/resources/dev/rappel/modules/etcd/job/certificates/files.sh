# Tells of files, each in a line: its SHA-256, its mode, owner and ctime, where it really lies, and for those before -- what is in
# it. One that is not there has an empty line
need readlink sha256sum grep sed base64 stat
text=yes
for f do
  if [ "$f" = -- ]; then text=; continue; fi
  real=$(readlink -f -- "$f")
  if [ ! -f "$real" ]; then echo; continue; fi
  sum=$(sha256sum < "$real") || exit
  if [ -z "$text" ]; then
    in=-
  elif grep -q 'PRIVATE KEY-----' "$real"; then # the key stays on the host
    in=$(sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END CERTIFICATE-----/p' "$real" | base64 -w0)
  else
    in=$(base64 -w0 < "$real")
  fi
  printf '%s %s %s %s\n' "${sum%% *}" "$(stat -c '%a %u:%g %Z' -- "$real")" "${in:--}" "$real"
done
