args:
  url: https://ops:pw@example.org/
  dest: /opt/app
refused: '`url` is shown in plans: pass credentials in `url_username` and `url_password`'
