a: "one" two
