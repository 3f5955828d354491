kubectl run helo --image=nginx
