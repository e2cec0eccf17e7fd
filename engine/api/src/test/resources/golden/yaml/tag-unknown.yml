a: !foo bar
