- file: path={{ directory }} state=directory mode=0755
- template: {src: settings.j2, dest: "{{ directory }}/{{ item }}", mode: 0644}
  with_items: "{{ names }}"
  notify: Report
- copy: {content: "a=1\n", dest: "{{ directory }}/copy"}
- lineinfile: {path: "{{ directory }}/copy", regexp: ^a=, line: a=1}
- stat: {path: "{{ directory }}"}
