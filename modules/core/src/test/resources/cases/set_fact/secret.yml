args: {facts: {user: eva, password: hunter2}}
secret: [password]
none: nothing to do
sets: user = eva, password = ••••••
