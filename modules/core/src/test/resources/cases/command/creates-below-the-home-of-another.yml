args:
  cmd: touch x
  creates: ~ops/done
refused: "`creates` and `removes` expand only `~/`: replace `~NAME` or `$NAME` with the actual path"
