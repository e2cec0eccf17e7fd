args: {}
reply: |
  hostname=h1
  os=rocky
  os_like=rhel centos fedora
  os_codename=
  os_version=9.4
none: nothing to do
facts: host.hostname = h1, host.os = rocky, host.os_family = RedHat, host.os_version = 9.4
