args: {name: app, home: /srv/../etc}
refused: "`home` must be an absolute path without `:`, not `/srv/../etc`"
