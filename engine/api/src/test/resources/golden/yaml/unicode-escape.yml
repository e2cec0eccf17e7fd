a: "\U7fffffff"
