kubectl run report --image=nginx:1.27
