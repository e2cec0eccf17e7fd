args: {name: "['games', 'news']", state: absent}
reply: |
  me=0
  passwd=
  group=
none: nothing to do
