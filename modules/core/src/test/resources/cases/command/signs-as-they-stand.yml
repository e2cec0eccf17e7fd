args:
  cmd: 'awk ''{print $NF}'' a~b \$HOME $1 ?a=1&b=2'
acts:
  - kind: CHANGE
    subject: 'awk'
    description: 'runs awk ''{print $NF}'' a~b $HOME $1 ?a=1&b=2'
undo: impossible
