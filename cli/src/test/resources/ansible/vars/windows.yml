---
windows: |
  a
  b
tabbed: "a"	# comment
