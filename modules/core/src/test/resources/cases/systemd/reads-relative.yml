args: {name: app, reads: [etc/x]}
refused: "`reads` must list absolute paths without `=`: `etc/x`"
