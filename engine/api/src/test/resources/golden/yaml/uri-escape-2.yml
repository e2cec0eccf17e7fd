a: !<%ff%fe> b
