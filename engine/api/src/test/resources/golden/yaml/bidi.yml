a: "‮evil⁦" # ‭
