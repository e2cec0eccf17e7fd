top:
  vars: {d: top, t: 1}
  children:
    left:
      vars: {d: left, l: 1}
      children:
        bottom:
          hosts: {b1: , b2: {d: host}}
          vars: {d: bottom}
    right:
      vars: {d: right, l: 2}
      children:
        bottom:
        longer:
          vars: {l: 3}
          children:
            bottom:
            tail: {hosts: {t1: }}
  hosts: {top1: }
other:
  hosts: {b1: , zz: }
  vars: {d: other, l: 4}
