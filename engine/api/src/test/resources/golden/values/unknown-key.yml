nmae: x
name: x
versoin: 1.2
zzz: 1
