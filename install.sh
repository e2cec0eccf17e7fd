#!/bin/sh
# Builds rappel from this checkout and installs it.
#
#   ./install.sh [--prefix DIR]              into DIR; /usr/local for root, ~/.local for others
#   ./install.sh --uninstall [--prefix DIR]  removes it; what runs have left in ~/.local/state/rappel stays
set -eu
top=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
if [ "$(id -u)" = 0 ]; then prefix=/usr/local; else prefix=${HOME:?names no folder: use --prefix}/.local; fi
uninstall=
while [ $# -gt 0 ]; do
    case $1 in
    --prefix) prefix=${2:?--prefix needs a folder} && shift ;;
    --prefix=?*) prefix=${1#--prefix=} ;;
    --uninstall) uninstall=yes ;;
    -h | --help) sed -n '2,5s/^# \{0,1\}//p' "$0" && exit ;;
    *) echo "install.sh: $1 is not known; see install.sh --help" >&2 && exit 64 ;;
    esac
    shift
done

# What a build has below `lib` and `share` beside files of other programs.
remove() {
    rm -rf "$prefix/lib/rappel" "$prefix/share/rappel" "$prefix/share/doc/rappel"
    rm -f "$prefix/bin/rappel" "$prefix"/share/man/man1/rappel.1 "$prefix"/share/man/man1/rappel-*.1 \
        "$prefix/share/bash-completion/completions/rappel" "$prefix/share/zsh/site-functions/_rappel" \
        "$prefix/share/fish/vendor_completions.d/rappel.fish"
}

if [ "$uninstall" ]; then
    [ -e "$prefix/lib/rappel/rappel.jar" ] || { echo "install.sh: rappel is not installed in $prefix" >&2 && exit 1; }
    remove
    echo "removed rappel from $prefix"
    exit
fi

missing=
. "$top/.mvn/jdk.sh"
jdk_find install.sh || missing=yes
. "$top/.mvn/maven.sh"
maven_check install.sh || missing=yes
[ ! "$missing" ] || exit 64
mkdir -p "$prefix" && [ -w "$prefix" ] || { echo "install.sh: cannot write to $prefix; name another folder with --prefix" >&2 && exit 1; }
"$top/rappel" --version >/dev/null
remove
# -p: by the time of its jar the virtual machine knows its cache of classes.
(cd "$top/dist/target/image/" && find . -type d ! -path './lib/rappel/*') | while read -r folder; do mkdir -p "$prefix/$folder"; done
cp -Rp "$top/dist/target/image/lib/rappel/." "$prefix/lib/rappel"
(cd "$top/dist/target/image/" && find bin share -type f) | while read -r file; do cp -p "$top/dist/target/image/$file" "$prefix/$file"; done
echo "installed $("$prefix/bin/rappel" --version) in $prefix"
case ":$PATH:" in
*":$prefix/bin:"*) ;;
*) echo "add it to your PATH: export PATH=\"$prefix/bin:\$PATH\"" ;;
esac
