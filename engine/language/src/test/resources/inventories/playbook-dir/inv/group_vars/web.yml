v: inv_web
a: inv_web
b: inv_web
