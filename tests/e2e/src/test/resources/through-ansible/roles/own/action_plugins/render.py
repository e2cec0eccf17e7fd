from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        task = self._task.copy()
        task.args = {"src": self._task.args["template"], "dest": self._task.args["dest"]}
        return self._shared_loader_obj.action_loader.get(
            "template", task, self._connection, self._play_context, self._loader, self._templar, self._shared_loader_obj
        ).run(task_vars=task_vars)
