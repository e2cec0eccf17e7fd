args: {facts: {version: "3.10"}}
none: nothing to do
sets: version = 3.10
