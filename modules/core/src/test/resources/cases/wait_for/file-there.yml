args:
  path: /run/app/ready
reply: |
  stamp=there
none: nothing to do
