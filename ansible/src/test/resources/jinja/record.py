"""Records ansible-core's result for each line of cases.txt.

Run it with a Python that has ansible 12 (ansible-core 2.19) and netaddr.
"""
import json
import pathlib

from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template


def trusted(value):
    if isinstance(value, dict):
        return {key: trusted(item) for key, item in value.items()}
    if isinstance(value, list):
        return [trusted(item) for item in value]
    return trust_as_template(value) if isinstance(value, str) else value


init_plugin_loader()
here = pathlib.Path(__file__).parent
with open(here / "results.jsonl", "w", encoding="utf-8") as out:
    for line in (here / "cases.txt").read_text(encoding="utf-8").splitlines():
        kind, text = line[0], line[2:].replace("¶", "\n").replace("␍", "\r")
        templar = Templar(variables=trusted(json.loads((here / "variables.json").read_text(encoding="utf-8"))))
        source = trust_as_template(text)
        case = {"kind": kind, "text": text}
        try:
            if kind == "E":
                case["value"] = templar.evaluate_expression(source)
            elif kind == "C":
                case["value"] = templar.evaluate_conditional(source)
            elif kind == "S":
                case["value"] = templar.template(source)
            else:
                value = templar.template(source, escape_backslashes=False)
                case["value"] = "" if value is None else str(value)
        except Exception:  # Any failure is recorded as a case without a value.
            pass
        print(json.dumps(case, ensure_ascii=False), file=out)
