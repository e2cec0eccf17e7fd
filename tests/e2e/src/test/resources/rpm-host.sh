#!/bin/sh
# Turns a Debian lab host into one of the rpm family, with no packages and an empty repository. $1 dnf or zypper.
set -eu
if [ ! -e /usr/bin/createrepo_c ]; then
  apt-get -qq update
  apt-get -qq -y --no-install-recommends install dnf zypper rpm createrepo-c
fi
[ ! -e /var/lib/dpkg/status ] || mv /var/lib/dpkg/status /var/lib/dpkg/status.aside
[ ! -e /usr/bin/zypper ] || mv /usr/bin/zypper /usr/bin/zypper.aside
systemctl stop app.service 2> /dev/null || :
rm -rf /var/lib/rpm /var/lib/dnf /var/cache/dnf /var/cache/zypp /srv/rpms /etc/yum.repos.d /etc/zypp/repos.d
mkdir -p /etc/rpm /etc/dnf/vars /etc/yum.repos.d /etc/zypp/repos.d /srv/rpms
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros
echo 9 > /etc/dnf/vars/releasever
printf '[main]\ngpgcheck=0\ninstallonly_limit=3\n' > /etc/dnf/dnf.conf
printf '[lab]\nname=lab\nbaseurl=file:///srv/rpms\ngpgcheck=0\n' | tee /etc/zypp/repos.d/lab.repo > /etc/yum.repos.d/lab.repo
[ "$1" != zypper ] || mv /usr/bin/zypper.aside /usr/bin/zypper

cat > /usr/local/bin/add-rpms <<'END'
#!/bin/sh
# Publishes versions of a package that ships a service of the same name. $1 name, then versions.
# OBSOLETES names a package that it replaces.
set -eu
name=$1
shift
for version; do
  cat > /root/package.spec <<SPEC
Name: $name
Version: $version
Release: 1
Summary: test
License: MIT
BuildArch: noarch
${OBSOLETES:+Obsoletes: $OBSOLETES}
%description
test
%install
mkdir -p %{buildroot}/usr/lib/systemd/system
printf '[Service]\nExecStart=/bin/sleep infinity\n' > %{buildroot}/usr/lib/systemd/system/$name.service
%files
/usr/lib/systemd/system/$name.service
SPEC
  rpmbuild --quiet -bb --define '_rpmdir /srv/rpms' --define '__os_install_post %nil' /root/package.spec
done
createrepo_c -q /srv/rpms
END
chmod 755 /usr/local/bin/add-rpms
