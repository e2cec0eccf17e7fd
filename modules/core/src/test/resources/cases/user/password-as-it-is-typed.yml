args: {name: app, password: hunter2}
refused: "`password` must be a hash, as printed by `openssl passwd -6`, not the plaintext password"
