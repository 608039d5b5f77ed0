# A rolling restart as operators write it. If a host fails, Ansible ends the play, because a batch has only this host.
# `ctl` is the systemctl of the lab.
- hosts: zookeeper
  serial: 1
  gather_facts: false
  tasks:
    - name: Stop ZooKeeper
      ansible.builtin.command: '{{ home }}/ctl stop'

    - name: Change the host
      ansible.builtin.shell: '{{ change }}'
      when: change is defined

    - name: Start ZooKeeper
      ansible.builtin.command: '{{ home }}/ctl start'

    - name: Wait for the client port
      ansible.builtin.wait_for:
        host: '{{ ip }}'
        port: 2181
        timeout: 30

    - name: Wait until the server is a leader or a follower
      ansible.builtin.shell:
        cmd: exec 3<>/dev/tcp/{{ ip }}/2181 && printf srvr >&3 && grep Mode <&3
        executable: /bin/bash
      register: mode
      until: mode.rc == 0
      retries: '{{ mode_retries | default(30) }}'
      delay: 1
      changed_when: false
      when: checks_mode
