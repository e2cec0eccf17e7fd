argument: hush-argument
in_environment: hush-environment
items: [hush-item-1, {password: hush-item-2}]
included_items: [hush-included-item]
fact: hush-fact
failing: hush-failing
