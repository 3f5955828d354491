kubectl patch node node01 -p '{"spec": {"unschedulable": false}}'
ssh node01 'systemctl start containerd && systemctl enable containerd.service'
