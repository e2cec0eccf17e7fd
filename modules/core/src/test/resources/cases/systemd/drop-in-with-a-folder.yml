args: {name: app, drop_ins: {"../x.conf": ""}}
refused: "a drop-in's name must end in `.conf` and contain no directory: `../x.conf`"
