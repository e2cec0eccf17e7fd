args: {name: "-r"}
refused: "`name` must be a valid user or group name, not `-r`"
