a: !secret |
  line1hunter
  line2hunter
 b: [
