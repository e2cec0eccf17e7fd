args: {name: ["*"]}
refused: "`*` must be the only name and needs `state: latest`"
