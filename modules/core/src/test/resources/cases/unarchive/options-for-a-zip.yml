args:
  src: app.zip
  dest: /opt
  extra_opts: [-j]
refused: '`extra_opts` is only valid for tar archives, and this is a zip'
