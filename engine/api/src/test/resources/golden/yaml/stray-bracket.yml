a: b
}
