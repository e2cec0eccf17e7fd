args: {name: "+5", state: absent}
refused: "`name` must be a valid user or group name, not `+5`"
