# shellcheck shell=sh
# Checks that the node has image $1 or can pull it, without storing anything. Exits with 3 and prints the error if it
# cannot. Credentials and inline mirrors are known only to the runtime, so in those cases the pull has to decide.
has_image "$1" && exit 0
if ! command -v ctr > /dev/null; then
  has_crictl && exit 0
  echo "neither crictl nor ctr is installed"
  exit 3
fi
if containerd config dump 2>/dev/null | grep -q '^ *endpoint = \[.'; then exit 0; fi
error=$(registry_cli 30 content fetch-object "$(qualified "$1")" 2>&1 > /dev/null) && exit 0
case $error in *' 401 '* | *' 403 '* | *uthoriz*) exit 0 ;; esac
printf '%s\n' "${error:-the registry did not respond within 30s}" | tail -n 1
exit 3
