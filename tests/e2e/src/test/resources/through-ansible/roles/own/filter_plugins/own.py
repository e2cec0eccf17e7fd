class FilterModule:
    def filters(self):
        return {"framed": lambda text, frame: frame + text + frame}
