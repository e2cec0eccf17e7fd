args: {seconds: 30}
done: {user_input: "", seconds: 30}
none: nothing to do
result: user_input = , seconds = 30
