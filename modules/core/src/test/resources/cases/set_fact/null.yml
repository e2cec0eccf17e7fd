args: {facts: {a: null}}
none: nothing to do
sets: a = nothing
