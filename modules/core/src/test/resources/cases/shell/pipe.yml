args:
  cmd: |
    dpkg -l | sort > /srv/packages.txt
    echo "$HOME"
acts:
  - kind: CHANGE
    subject: '/bin/sh'
    description: 'runs dpkg -l | sort > /srv/packages.txt⏎echo "$HOME"'
undo: impossible
