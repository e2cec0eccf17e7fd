args:
  host_src: https://example.org/app.tar.gz
  dest: /opt
refused: '`src` cannot be a URL: download the archive first with `get_url: {url: …, dest: /opt/app.tar.gz}` and use that path'
