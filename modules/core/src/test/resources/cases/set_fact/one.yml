args: {facts: {colour: blue}}
none: nothing to do
sets: colour = blue
