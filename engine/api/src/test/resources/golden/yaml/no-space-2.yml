a:
  key:value
  other: 1
