kubectl run web --image=nginx
orrery-debug step kubelet/node01
