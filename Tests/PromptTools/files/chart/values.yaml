r: 1
big: 1234567
tag: 1.10
l: [a, b]
o: {x: 1, z: {k: v}}
image: {tag: ""}
gone: null
