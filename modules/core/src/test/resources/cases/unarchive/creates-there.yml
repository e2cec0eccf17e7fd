args:
  host_src: /srv/app.tar.gz
  dest: /opt
  creates: /opt/app
none: nothing to do
