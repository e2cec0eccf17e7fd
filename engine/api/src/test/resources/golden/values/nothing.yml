name:
src: null
env: {A: }
