pass​word: x
