args:
  content: a
  dest: /srv/f
  validate: visudo -c
refused: "`validate` needs `%s` as a placeholder for the new file's path"
