goal: The kubelet of `<node>` is stopped and disabled. Make it run now and after every boot.
command: systemctl enable
level: 2
topics: [cka/debug-nodes, cka/infrastructure]
view: nodes?on=<node>
setup: ssh <node> systemctl disable --now kubelet
changesNodes: true
check: |
  ssh <node> systemctl is-active kubelet || found 'The kubelet of <node> is not running'
  ssh <node> systemctl is-enabled kubelet | grep -qx enabled || found 'The kubelet of <node> would not start at boot'
answer: ssh <node> systemctl enable --now kubelet
note: |-
  `enable` alone does not start it, and `start` alone does not start it again after a reboot.
alternative: ssh <node> 'systemctl start kubelet && systemctl enable kubelet'
nearMiss: ssh <node> systemctl start kubelet
