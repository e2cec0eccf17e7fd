c: "\xZZ"
