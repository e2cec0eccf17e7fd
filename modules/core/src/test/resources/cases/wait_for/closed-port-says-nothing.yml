args:
  port: 80
  state: stopped
  search_regex: x
refused: "`search_regex` cannot match a closed port: remove either `search_regex` or `state`"
