import getpass
import os
import time

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.notes import write

module = AnsibleModule(dict(path={}, text={}, password=dict(no_log=True), wait_for={}))
with open(module.params["path"] + ".calls", "a") as calls:
    calls.write("called\n")
while module.params["wait_for"] and not os.path.exists(module.params["wait_for"]):
    time.sleep(0.1)
text = module.params["text"]
changed = write(module.params["path"], "%s %s\n" % (text, os.environ.get("GREETING")))
module.exit_json(changed=changed, text=text, ansible_facts={"note_user": getpass.getuser()})
