a: &prod 1
b: *prd
