args: {name: "a b"}
refused: "`a b` is not a valid unit name"
