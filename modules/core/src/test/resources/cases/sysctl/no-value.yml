args: {name: vm.swappiness}
refused: "`value` is required unless `state` is `absent`"
